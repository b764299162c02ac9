namespace ActorLab.Applications;

/// <summary>The states and kinds of message that the runs of this worker have reached. Each begins with its part and a colon.</summary>
internal static class Reached
{
    private static readonly HashSet<string> Known = [];
    private static readonly List<string> New = [];

    public static void Add(string state)
    {
        if (Known.Add(state))
        {
            New.Add(state);
        }
    }

    public static void Forget() => Known.Clear();

    /// <summary>Those that were added since the last call.</summary>
    public static string[] Take()
    {
        string[] taken = [.. New];
        New.Clear();
        return taken;
    }
}
