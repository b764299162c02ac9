using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>One judge's verdict on a history.</summary>
/// <param name="Judge">Its name, as in <c>lab judge NAME</c>.</param>
/// <param name="Kind">Holds, violated or undecided. A history that offers no evidence is undecided.</param>
/// <param name="Sentence">The first impossible answer, or how much was judged, or why nothing was decided.</param>
/// <param name="Judged">How many answers the verdict rests on.</param>
public sealed record HistoryVerdict(string Judge, VerdictKind Kind, string Sentence, long Judged)
{
    /// <summary>
    /// When the first impossible answer arrived, in the history's time; null unless the verdict is <see cref="VerdictKind.Violated"/>.
    /// </summary>
    public long? At { get; init; }

    /// <summary>
    /// The few operations that prove the violation, as indexes into <see cref="History.Operations"/>. The impossible one is last.
    /// </summary>
    public Seq<int> Proof { get; init; }

    /// <summary>Counts, and latencies in milliseconds, by names such as <c>lost</c> and <c>stable-ms-max</c>.</summary>
    public IReadOnlyDictionary<string, double> Figures { get; init; } = new Dictionary<string, double>();

    /// <summary>Further remarks on the verdict, one sentence each.</summary>
    public Seq<string> Remarks { get; init; }

    /// <summary>What the judge has found, one by one. See <see cref="PlainOptions.KeepsCases"/>.</summary>
    public Seq<PlainCase> Cases { get; init; }
}

/// <summary>One element, answer or violation.</summary>
/// <param name="Kind">Such as <c>lost</c>.</param>
/// <param name="Value">What it is about.</param>
/// <param name="Amount">A stable element's latency in microseconds, a counter's sum, or an operation's index in the history.</param>
public readonly record struct PlainCase(string Kind, Edn Value, long Amount);
