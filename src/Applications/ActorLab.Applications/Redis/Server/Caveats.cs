namespace ActorLab.RedisServer;

/// <summary>Tells the lab, once each, what its verdict must take into account: see GarnetCaveats.</summary>
internal static class Caveats
{
    private static readonly HashSet<string> Printed = [];

    /// <summary>Makes the run undecided.</summary>
    /// <returns>An error for the client.</returns>
    public static Resp Differs(string clause)
    {
        Print($"differs: {clause}");
        return Resp.Error($"ERR Garnet stands in for Redis, and {clause}");
    }

    /// <summary>Has a failure say that Garnet ran this, which may have a difference that is not known.</summary>
    public static void Ran(string what) => Print($"ran: {what}");

    private static void Print(string line)
    {
        if (Printed.Add(line))
        {
            Console.WriteLine(line);
        }
    }
}
