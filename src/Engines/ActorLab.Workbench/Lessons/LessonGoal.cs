using ActorLab.Core;

namespace ActorLab.Workbench;

// A step with a goal has three runs of commands: those that set the stage, one solution, and the checks. The lesson halts after the first
// run, and the reader makes moves until the checks come true. To show the solution, it simply runs the rest, as in any other step.

/// <summary>What a reader is to bring about by hand.</summary>
/// <param name="Text">One short sentence.</param>
/// <param name="SetUpCount">How many of the step's commands run before the reader's turn.</param>
/// <param name="CheckCount">How many of its last commands say whether the goal is reached.</param>
public sealed record LessonGoal(string Text, int SetUpCount, int CheckCount)
{
    /// <summary>The move that only lets time pass.</summary>
    public const string Wait = "wait";

    /// <summary>Whether it invites an attack that now fails. Then its checks say that the reader has seen it fail.</summary>
    public bool IsRetry { get; init; }

    public string Hint { get; init; } = "";

    public Seq<GoalButton> Buttons { get; init; }

    /// <summary>
    /// In the checker: patterns for the steps that the reader may take besides the buttons, and none means all. On nodes: the first words
    /// of the commands that the stage offers.
    /// </summary>
    public Seq<string> Allowed { get; init; }

    /// <summary>Commands after which it is out of reach. No checker can tell that on nodes.</summary>
    public Seq<string> Spoilers { get; init; }

    /// <summary>Sequences of patterns. The output of the reader's moves must match each sequence, in its order.</summary>
    public Seq<Seq<AwaitedLine>> Got { get; init; }

    /// <summary>How long nodes run after each move, unless the goal is reached earlier.</summary>
    public TimeSpan Pace { get; init; } = TimeSpan.FromSeconds(2);

    /// <returns>What is left of the sequences of <see cref="Got"/> after these further lines. A finished one is left out.</returns>
    public static Seq<Seq<AwaitedLine>> AwaitedAfter(
        Seq<Seq<AwaitedLine>> awaited, IReadOnlyList<string> lines, Map<string, string> values)
    {
        return [.. awaited.Select(Rest).Where(patterns => !patterns.IsEmpty)];

        Seq<AwaitedLine> Rest(Seq<AwaitedLine> patterns)
        {
            var matched = 0;
            foreach (var line in lines)
            {
                if (matched < patterns.Count && patterns[matched].Matches(line, values))
                {
                    matched++;
                }
            }

            return [.. patterns.Skip(matched)];
        }
    }
}

/// <summary>A line that the reader's moves must print: one that matches the pattern, and not its exception.</summary>
public sealed record AwaitedLine(string Pattern, string? Unless = null)
{
    public bool Matches(string line, Map<string, string> values) =>
        LinePattern.Match(Pattern, line, values) is not null && (Unless is null || LinePattern.Match(Unless, line, values) is null);
}

/// <summary>A move that the reader is offered by name.</summary>
public sealed record GoalButton(string Label, string Line)
{
    public int LineNumber { get; init; }
}

/// <param name="Line">A command, or <see cref="LessonGoal.Wait"/>.</param>
/// <param name="Awaited">What is left of <see cref="LessonGoal.Got"/> after it.</param>
/// <param name="Undo">Null on real nodes.</param>
public sealed record GoalMove(string Line, Seq<Seq<AwaitedLine>> Awaited, Action? Undo);

/// <summary>What is known about the way from here to a goal.</summary>
/// <param name="Next">A move that leads there; null if none is known.</param>
/// <param name="DeadEnd">A sentence, only if it is certain that no move does.</param>
public sealed record GoalOutlook(string? Next, string? DeadEnd = null);

/// <summary>A reader's moves towards a goal.</summary>
/// <param name="Values">Those of the lesson's names before the first move.</param>
/// <param name="Restart">Takes all moves back; null on real nodes.</param>
public sealed record GoalAttempt(Map<string, string> Values, Action? Restart)
{
    public Seq<GoalMove> Moves { get; init; }

    /// <summary>Null until it is asked for, since a search takes a while.</summary>
    public GoalOutlook? Outlook { get; init; }

    /// <summary>What the reader's moves have yet to show.</summary>
    public Seq<Seq<AwaitedLine>> AwaitedOf(LessonGoal goal) => Moves.IsEmpty ? goal.Got : Moves[^1].Awaited;
}
