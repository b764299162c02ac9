namespace ActorLab.Lab;

/// <summary>A history stays in memory until the process ends, so collecting garbage while it is read only copies it around.</summary>
internal static class FirstCollection
{
    private const long MinFileBytes = 1 << 20;
    private const long BudgetBytes = 128 << 20;

    /// <summary>Postpones garbage collection for a large file. The runtime resumes it by itself once the budget is allocated.</summary>
    public static void PostponeFor(string path)
    {
        if (!File.Exists(path) || new FileInfo(path).Length < MinFileBytes || GC.GetGCMemoryInfo().TotalAvailableMemoryBytes < 8 * BudgetBytes)
        {
            return;
        }

        try
        {
            GC.TryStartNoGCRegion(BudgetBytes);
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentOutOfRangeException)
        {
            // It is postponed already, or this runtime allows less. Only speed depends on it.
        }
    }
}
