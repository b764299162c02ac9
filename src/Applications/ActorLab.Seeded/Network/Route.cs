namespace ActorLab.Seeded;

/// <summary>One direction between two hosts.</summary>
public sealed class Route
{
    public bool IsCut { get; set; }

    /// <summary>An optional fault. For each packet it returns the extra delay.</summary>
    public Func<TimeSpan>? Delay { get; set; }

    /// <summary>The packets that were sent into a cut.</summary>
    public long Stalled { get; set; }
}
