using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What is known of a property on the running cluster.</summary>
/// <param name="Name">The property's.</param>
/// <param name="Claim">The property's.</param>
/// <param name="Verdict">What is known.</param>
/// <param name="At">When it broke, or up to when it was judged, in microseconds since the Unix epoch; 0 if it never was.</param>
/// <param name="Sentence">What was false, why it is not judged, or what it was judged on.</param>
internal sealed record LiveVerdict(string Name, string Claim, RunVerdict Verdict, long At, string Sentence) : IVerdictRow
{
    /// <summary>The property that requests are answered again after the faults, in a test and in a running lab.</summary>
    public const string RecoveryName = "Recovery";

    /// <summary>The property that a puzzle adds: from some time on, every request is answered.</summary>
    public const string AnswersName = "Requests Are Answered";

    private const long MaxLagMicros = 3_000_000;

    /// <summary>The verdict in the words that the live page's feed was released with.</summary>
    public string Standing =>
        Verdict switch { RunVerdict.NotReached => "idle", RunVerdict.Undecided => "notJudged", _ => Verdict.ToWord() };

    /// <summary>Whether only a start with empty disks lets it be judged again.</summary>
    public bool NeedsFreshStart { get; init; }

    /// <inheritdoc cref="VerdictFrame.Caveat"/>
    public string? Caveat { get; init; }

    public VerdictFrame ToFrame() =>
        new(Name, Claim, Standing, Sentence, At, FrameJson.NameOf($"{Verdict}"), NeedsFreshStart) { Caveat = Caveat };

    /// <summary>A verdict that is too old, or that lacks the turns of a node, no longer says that anything holds.</summary>
    /// <param name="now">In microseconds since the Unix epoch.</param>
    /// <param name="gap">Why a node says that its feed ended; null if none does.</param>
    /// <param name="holdup">What the judge waits for; null if nothing.</param>
    public LiveVerdict AsOf(long now, string? gap, string? holdup = null) =>
        Verdict != RunVerdict.Holds ? this
        : gap is not null ? this with { Verdict = RunVerdict.Undecided, At = 0, Sentence = gap, NeedsFreshStart = true }
        : holdup is not null ? this with { Verdict = RunVerdict.Undecided, Sentence = holdup }
        : now - At > MaxLagMicros ? this with { Verdict = RunVerdict.Undecided, Sentence = "The judge is catching up." }
        : this;
}
