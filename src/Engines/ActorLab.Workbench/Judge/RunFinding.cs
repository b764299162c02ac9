using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What a finding rests on.</summary>
public enum Basis
{
    /// <summary>The clients' history.</summary>
    Clients,

    /// <summary>The roles' turns, replayed.</summary>
    Turns,

    /// <summary>What the processes did.</summary>
    Nodes,

    /// <summary>Where and when an application's actors lived.</summary>
    Actors,
}

/// <summary>Judges the clients' history. A search that is stopped is undecided.</summary>
public delegate RunFinding JudgeOfRun(History history, CancellationToken stopped);

/// <summary>The verdict of one check on a run, while the run goes on or after its end. Every host reports this record.</summary>
/// <param name="Name">The judge or the property.</param>
/// <param name="Basis">What it read.</param>
/// <param name="Verdict">What it found.</param>
/// <param name="Sentence">What was impossible, how much it judged, or why it could not.</param>
public sealed record RunFinding(string Name, Basis Basis, VerdictKind Verdict, string Sentence)
{
    /// <summary>The property that requests are answered again after the faults, in a test and in a running lab.</summary>
    public const string RecoveryName = "Recovery";

    /// <summary>The property that a puzzle adds: from some time on, every request is answered.</summary>
    public const string AnswersName = "Requests Are Answered";

    private const long MaxLagMicros = 3_000_000;

    /// <summary>What should hold, in a sentence; empty if the name says it.</summary>
    public string Claim { get; init; } = "";

    /// <summary>When it broke, or how far the check of a running cluster has got, in microseconds. Null if no time applies.</summary>
    public long? At { get; init; }

    /// <summary>For a judge of the clients' history: what it read, and the picture of what it found.</summary>
    public Examined? Evidence { get; init; }

    /// <summary>Of a node that has not recovered: an operation that it failed. It need not be in the history.</summary>
    public HistoryOperation? Example { get; init; }

    /// <summary>The key of the workload that it is about; null if it is about none, or several.</summary>
    public string? Key { get; init; }

    /// <summary>The entity or singleton that it is about; null for any other finding.</summary>
    public string? Actor { get; init; }

    /// <summary>A wrong answer and the known gap of Akka that explains it; null for any other finding.</summary>
    public string? KnownGap { get; init; }

    /// <summary>The message with which a check in the user's program or description has failed; null for any other finding.</summary>
    public string? UserMessage { get; init; }

    /// <summary>Whether only a start with empty disks lets it be checked again.</summary>
    public bool NeedsFreshStart { get; init; }

    /// <inheritdoc cref="VerdictFrame.Headline"/>
    public string? Headline { get; init; }

    /// <inheritdoc cref="VerdictFrame.Caveat"/>
    public string? Caveat { get; init; }

    public bool Holds => Verdict == VerdictKind.Holds;

    public bool IsBroken => Verdict == VerdictKind.Violated;

    public static RunFinding Of(Property property, VerdictKind verdict, string sentence) =>
        new(property.Name, Basis.Turns, verdict, sentence) { Claim = property.Claim };

    /// <param name="name">For people, such as <c>Linearizability</c>.</param>
    /// <param name="examined">What a judge of the history found.</param>
    public static RunFinding Of(string name, Examined examined) => new(
        name, Basis.Clients, examined.Verdict.Kind, examined.Verdict.Sentence)
    {
        At = examined.Verdict.At,
        Evidence = examined,
    };

    /// <summary>A verdict that is too old, or that lacks the turns of a node, no longer says that anything holds.</summary>
    /// <param name="now">In microseconds since the Unix epoch.</param>
    /// <param name="gap">Why a node says that its feed ended; null if none does.</param>
    /// <param name="holdup">What the check waits for; null if nothing.</param>
    public RunFinding AsOf(long now, string? gap, string? holdup = null) =>
        !Holds ? this
        : gap is not null ? this with { Verdict = VerdictKind.Undecided, At = null, Sentence = gap, NeedsFreshStart = true }
        : holdup is not null ? this with { Verdict = VerdictKind.Undecided, Sentence = holdup }
        : now - At > MaxLagMicros ? this with { Verdict = VerdictKind.Undecided, Sentence = "The checker is catching up." }
        : this;

    public VerdictFrame ToFrame() =>
        new(Name, Claim, Verdict.ToStyle(), Sentence, At ?? 0, NeedsFreshStart) { Headline = Headline, Caveat = Caveat };
}
