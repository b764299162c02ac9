using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>The verdict on one property.</summary>
public interface IVerdictRow
{
    string Name { get; }

    VerdictKind Verdict { get; }

    /// <summary>Since when, in microseconds; 0 if no time applies.</summary>
    long At { get; }

    string Sentence { get; }
}

/// <summary>What <c>live verdict</c> prints and how it ends, in a lab and in the playground.</summary>
public static class VerdictTable
{
    /// <param name="c">The command.</param>
    /// <param name="verdicts">One for each property.</param>
    /// <param name="timeOf">Words the time of a verdict.</param>
    /// <exception cref="CommandFailed">A property is broken or in doubt, or none was judged.</exception>
    public static void Show(CommandContext c, IReadOnlyList<IVerdictRow> verdicts, Func<long, string> timeOf)
    {
        c.Table(["property", "verdict", "why"], verdicts.Select(one => new[] { Cell.Strong(one.Name), WordsOf(one), one.Sentence }));
        c.Conclude(verdicts.Select(one => one.Verdict).Worst().ToWord());
        if (verdicts.MaxBy(one => one.Verdict) is { Verdict: not VerdictKind.Holds } worst)
        {
            throw new CommandFailed($"{worst.Name} is {WordsOf(worst).Text}.");
        }

        Cell WordsOf(IVerdictRow verdict) => verdict.Verdict switch
        {
            VerdictKind.Holds => Cell.Good("holds"),
            VerdictKind.Violated => Cell.Bad($"broken{Since(verdict)}"),
            VerdictKind.Undecided => Cell.Warn($"not checked{Since(verdict)}"),
            _ => Cell.Dim("not checked"),
        };

        string Since(IVerdictRow verdict) => verdict.At == 0 ? "" : $" since {timeOf(verdict.At)}";
    }
}
