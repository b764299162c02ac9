using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>What a judge found. A history without evidence is undecided.</summary>
public enum HistoryStanding
{
    Holds,
    Broken,
    Undecided,
}

/// <summary>What one judge says of a history.</summary>
/// <param name="Judge">Its name, as in <c>lab judge NAME</c>.</param>
/// <param name="Standing">The verdict.</param>
/// <param name="Sentence">The first impossible answer, or how much was judged, or why nothing was decided.</param>
/// <param name="Judged">How many answers the verdict rests on.</param>
public sealed record HistoryVerdict(string Judge, HistoryStanding Standing, string Sentence, long Judged)
{
    /// <summary>When the first impossible answer came, in the history's time. Null unless it is broken.</summary>
    public long? At { get; init; }

    /// <summary>
    /// The few operations that prove it broken, as indexes into <see cref="History.Operations"/>. The impossible one is last.
    /// </summary>
    public Seq<int> Proof { get; init; }

    /// <summary>Counts, and latencies in milliseconds, by names such as <c>lost</c> and <c>stable-ms-max</c>.</summary>
    public IReadOnlyDictionary<string, double> Figures { get; init; } = new Dictionary<string, double>();

    /// <summary>What else a reader should know, as sentences.</summary>
    public Seq<string> Remarks { get; init; }
}
