using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>Something that must be true of a history, and the judge that decides it.</summary>
/// <param name="Name">That of its finding.</param>
/// <param name="Examine">Null if the history has nothing that it is about.</param>
public sealed record Claim(string Name, Func<History, CancellationToken, Examined?> Examine)
{
    /// <summary>Whether a history can be judged without its final reads, in a workload that has such.</summary>
    public bool IsOfAnyMoment { get; init; }

    /// <summary>Whether a correct node may break it after a restart, while it catches up.</summary>
    public bool AssumesNoRestart { get; init; }

    /// <summary>The part of it that can break before the final reads; null if there is none, or all of it can.</summary>
    public Claim? Early { get; init; }

    /// <param name="name">That of its finding.</param>
    /// <param name="judge">One of the <see cref="PlainJudges"/>.</param>
    /// <param name="options">What it minds.</param>
    /// <param name="holds">The sentence for that verdict, if the judge's own would claim more than it was asked.</param>
    public static Claim Plain(string name, string judge, PlainOptions options, string? holds = null) => new(name, (history, _) =>
    {
        var examined = Examined.By(PlainJudges.Named(judge), history, options);
        return holds is not null && examined.Verdict.Kind == VerdictKind.Holds
            ? examined with { Verdict = examined.Verdict with { Sentence = holds } }
            : examined;
    });
}
