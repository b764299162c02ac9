using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>What <c>live verdict</c> prints and how it ends, in a lab and in the playground.</summary>
public static class VerdictTable
{
    /// <param name="c">The command.</param>
    /// <param name="verdicts">One for each property.</param>
    /// <param name="timeOf">Words the time of a verdict.</param>
    /// <exception cref="CommandFailed">A property is broken or in doubt, or none was judged.</exception>
    public static void Show(CommandContext c, IReadOnlyList<RunFinding> verdicts, Func<long, string> timeOf)
    {
        c.Table(["property", "verdict", "why"], verdicts.Select(one => new[] { Cell.Strong(one.Name), WordsOf(one), one.Sentence }));
        c.Conclude(verdicts.Select(one => one.Verdict).Worst().ToWord());
        if (verdicts.MaxBy(one => one.Verdict) is { Verdict: not VerdictKind.Holds } worst)
        {
            throw new CommandFailed($"{worst.Name} is {WordsOf(worst).Text}.");
        }

        Cell WordsOf(RunFinding verdict) => verdict.Verdict switch
        {
            VerdictKind.Holds => Cell.Good("holds"),
            VerdictKind.Violated => Cell.Bad($"broken{Since(verdict)}"),
            VerdictKind.Undecided => Cell.Warn($"not checked{Since(verdict)}"),
            _ => Cell.Dim("not checked"),
        };

        string Since(RunFinding verdict) => verdict.At is > 0 and var at ? $" since {timeOf(at)}" : "";
    }
}
