namespace ActorLab.Agent;

/// <summary>A tracer looks objects up in lists, because asking for their hash codes would change those that the program gets.</summary>
internal static class RecentItems
{
    private const int MaxKept = 2_000;

    /// <summary>Adds an item. A list that is full first loses its older half.</summary>
    public static void Keep<T>(List<T> list, T item)
    {
        list.RemoveRange(0, list.Count < MaxKept ? 0 : MaxKept / 2);
        list.Add(item);
    }
}
