using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What is known of a property on the running cluster.</summary>
/// <param name="Name">The property's.</param>
/// <param name="Claim">The property's.</param>
/// <param name="Verdict">What is known.</param>
/// <param name="At">When it broke, or up to when it was judged, in microseconds since the Unix epoch; 0 if it never was.</param>
/// <param name="Sentence">What was false, why it is not checked, or what it was judged on.</param>
public sealed record LiveVerdict(string Name, string Claim, VerdictKind Verdict, long At, string Sentence) : IVerdictRow
{
    /// <summary>The property that requests are answered again after the faults, in a test and in a running lab.</summary>
    public const string RecoveryName = "Recovery";

    /// <summary>The property that a puzzle adds: from some time on, every request is answered.</summary>
    public const string AnswersName = "Requests Are Answered";

    private const long MaxLagMicros = 3_000_000;

    /// <summary>Whether only a start with empty disks lets it be judged again.</summary>
    public bool NeedsFreshStart { get; init; }

    /// <inheritdoc cref="VerdictFrame.Caveat"/>
    public string? Caveat { get; init; }

    public VerdictFrame ToFrame() => new(Name, Claim, Verdict.ToStyle(), Sentence, At, NeedsFreshStart) { Caveat = Caveat };

    /// <summary>A verdict that is too old, or that lacks the turns of a node, no longer says that anything holds.</summary>
    /// <param name="now">In microseconds since the Unix epoch.</param>
    /// <param name="gap">Why a node says that its feed ended; null if none does.</param>
    /// <param name="holdup">What the judge waits for; null if nothing.</param>
    public LiveVerdict AsOf(long now, string? gap, string? holdup = null) =>
        Verdict != VerdictKind.Holds ? this
        : gap is not null ? this with { Verdict = VerdictKind.Undecided, At = 0, Sentence = gap, NeedsFreshStart = true }
        : holdup is not null ? this with { Verdict = VerdictKind.Undecided, Sentence = holdup }
        : now - At > MaxLagMicros ? this with { Verdict = VerdictKind.Undecided, Sentence = "The checker is catching up." }
        : this;
}
