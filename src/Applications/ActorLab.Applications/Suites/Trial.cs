using ActorLab.Checking;

namespace ActorLab.Applications;

/// <summary>One run of a test.</summary>
internal sealed record Trial(TestJob Job, TestOutcome Outcome)
{
    /// <summary>A test that skips itself under some schedules, by an assumption for example, is as green as one that passes.</summary>
    public bool Passes => Outcome.Record.Verdict == VerdictKind.Holds || IsSkipped;

    public bool IsSkipped => Outcome.SkipReason is not null;

    public bool Fails => Outcome.Record.Verdict == VerdictKind.Violated;

    public bool IsUndecided => !Passes && !Fails;

    /// <summary>Whether the run may have cost its worker. Further runs would then take seconds each, and tell nothing new.</summary>
    public bool IsDeadEnd => IsUndecided || Outcome.HasCrashed;

    public string Sentence => Outcome.Record.Sentence;
}
