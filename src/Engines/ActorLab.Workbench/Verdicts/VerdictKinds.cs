using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>How verdicts combine, and how people and scripts are told them.</summary>
public static class VerdictKinds
{
    /// <summary>The verdict of a whole, from those of its parts. If nothing was judged, it is undecided.</summary>
    public static VerdictKind Worst(this IEnumerable<VerdictKind> verdicts) =>
        verdicts.Where(verdict => verdict != VerdictKind.NotJudged).DefaultIfEmpty(VerdictKind.Undecided).Max();

    /// <summary>Its word in a frame, and the class that gives it a colour on a page.</summary>
    public static string ToStyle(this VerdictKind verdict) => verdict == VerdictKind.NotJudged ? "unchecked" : verdict.ToWord();

    public static string ToWord(this VerdictKind verdict) => Shown(verdict).Word;

    public static int ToExitCode(this VerdictKind verdict) => Shown(verdict).Exit;

    public static Tone ToTone(this VerdictKind verdict) => Shown(verdict).Tone;

    private static (string Word, int Exit, Tone Tone) Shown(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Holds or VerdictKind.Reached => ("holds", ExitCode.Success, Tone.Good),
        VerdictKind.Violated => ("broken", ExitCode.Failed, Tone.Bad),
        _ => ("undecided", ExitCode.Undecided, Tone.Warn),
    };
}
