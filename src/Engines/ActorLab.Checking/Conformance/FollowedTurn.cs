using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>A turn of a running cluster, taken again.</summary>
/// <param name="At">When it ran, in microseconds since the Unix epoch.</param>
/// <param name="Entry">What its node wrote.</param>
/// <param name="Happening">What came of it.</param>
/// <param name="Bytes">About how much memory it keeps alive: its input, and what it allocated.</param>
public sealed record FollowedTurn(long At, FeedEntry.Turn Entry, Happening Happening, long Bytes)
{
    /// <summary>False as long as a crash would undo it, and for good if one has.</summary>
    public bool IsKept { get; set; }

    /// <summary>The turn as figures see it.</summary>
    public Happening WithClock =>
        Entry.Clock is [var earliest, var latest] ? Happening with { ClockRead = new ClockInterval(earliest, latest) } : Happening;
}

/// <summary>Something that is the case from a moment on.</summary>
/// <param name="At">Microseconds since the Unix epoch.</param>
/// <param name="Sentence">What.</param>
public sealed record Since(long At, string Sentence);
