using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What a command or one of its judges concludes, from best to worst.</summary>
internal enum RunVerdict
{
    /// <summary>Never the verdict of a whole command: nothing that the judge is about happened, or no finite run can decide it.</summary>
    NotReached,
    Holds,
    Undecided,
    Broken,
}

/// <summary>How verdicts combine, and how people and scripts are told them.</summary>
internal static class RunVerdicts
{
    /// <summary>The verdict of a whole, from those of its parts. If nothing was judged, it is undecided.</summary>
    public static RunVerdict Worst(this IEnumerable<RunVerdict> verdicts) =>
        verdicts.Where(verdict => verdict != RunVerdict.NotReached).DefaultIfEmpty(RunVerdict.Undecided).Max();

    public static string ToWord(this RunVerdict verdict) => Shown(verdict).Word;

    public static int ToExitCode(this RunVerdict verdict) => Shown(verdict).Exit;

    public static Tone ToTone(this RunVerdict verdict) => Shown(verdict).Tone;

    private static (string Word, int Exit, Tone Tone) Shown(RunVerdict verdict) => verdict switch
    {
        RunVerdict.Holds => ("holds", ExitCode.Success, Tone.Good),
        RunVerdict.Broken => ("broken", ExitCode.Failed, Tone.Bad),
        _ => ("undecided", ExitCode.Undecided, Tone.Warn),
    };
}
