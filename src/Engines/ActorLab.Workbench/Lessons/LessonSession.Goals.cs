using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

// A student's moves towards a goal. Any way counts, because only the step's checks say whether it is reached. In the checker, a move at the
// console is confined to what the stage offers: the step's words, such as "no message gets to n1", are true only of those moves.
public sealed partial class LessonSession
{
    private const int MaxMoves = 500;

    private static readonly TimeSpan BetweenChecks = TimeSpan.FromMilliseconds(200);

    /// <summary>Makes a move, lets the nodes run for the goal's pace, and concludes the step if the goal is reached.</summary>
    /// <param name="line">A command, or <see cref="LessonGoal.Wait"/>.</param>
    /// <param name="write">Gets its output.</param>
    /// <param name="stopped">Interrupts it.</param>
    /// <exception cref="BadInput">It is no command, or is not possible now.</exception>
    public Task<LessonState> Move(string line, Action<Output> write, CancellationToken stopped)
    {
        var attempt = OpenAttempt();
        if (attempt.Moves.Count == MaxMoves || LabSubcommands.IsLabCommand(line) || line.Contains("--app", StringComparison.Ordinal))
        {
            throw new BadInput($"A move is a command of the console that runs no program, and a goal takes at most {MaxMoves}.");
        }

        return Work(
            async (state, update, running) =>
            {
                var undo = stage?.Bookmark(state.Step);
                var outputs = line == LessonGoal.Wait ? [] : await RunMove(state, line, running).ConfigureAwait(false);
                if (outputs is [.., Output.Error error, Output.Exit exit] && (exit.Code == ExitCode.BadInput || state.Step.IsForModel))
                {
                    undo?.Invoke();
                    throw new BadInput(error.Sentence);
                }

                var shown = outputs.Where(output => output is not (Output.Exit or Output.Progress)).ToList();
                shown.ForEach(write);
                var moved = update(before => WithMove(before, line, shown, undo));
                var values = await AwaitGoal(moved, running).ConfigureAwait(false);
                update(before => values is { } found ? Reached(before with { Values = found }) : Continue(before));
            },
            stopped);
    }

    /// <exception cref="CommandFailed">There is no move, or real nodes have made it.</exception>
    public LessonState Undo()
    {
        OpenAttempt();
        return Change(state =>
        {
            var moves = state.Attempt!.Moves;
            var undo = moves.IsEmpty ? throw new CommandFailed("You have made no move yet.") : moves[^1].Undo;
            (undo ?? throw new CommandFailed("Real nodes cannot go back. Repair by hand what you have done, or skip the step."))();
            var attempt = state.Attempt with { Moves = [.. moves.SkipLast(1)], Outlook = null };
            return Continue(state with { Attempt = attempt, Transcript = [] });
        });
    }

    /// <summary>Finds a move that leads to the goal, or that none does.</summary>
    public async Task<LessonState> Ponder(CancellationToken stopped)
    {
        OpenAttempt();
        return await Work(
            async (state, update, running) =>
            {
                var outlook = state.Attempt!.Outlook ?? stage?.Ponder(state)
                    ?? new GoalOutlook(await NextOfSolution(state, running).ConfigureAwait(false));
                update(before => before with { Phase = LessonPhase.Goal, Attempt = state.Attempt with { Outlook = outlook } });
            },
            stopped).ConfigureAwait(false);
    }

    private static LessonState WithMove(LessonState state, string line, IReadOnlyList<Output> outputs, Action? undo)
    {
        var attempt = state.Attempt!;
        var printed = outputs.SelectMany(Observation.LinesOf);
        var words = CommandLine.Split(line);
        List<string> lines = !state.Step.IsForModel ? [line, .. printed] : TakesSteps(words) ? [.. printed] : [];

        // An edited program runs again from its start, so what an earlier version did no longer counts.
        var before = words is [ProgramCourse.Name, "edit" or "run", ..] ? state.Step.Goal!.Got : attempt.AwaitedOf(state.Step.Goal!);
        var awaited = LessonGoal.AwaitedAfter(before, lines, state.Values);
        return state with
        {
            Attempt = attempt with { Moves = attempt.Moves.Add(new GoalMove(line, awaited, undo)), Outlook = null },
            Transcript = line == LessonGoal.Wait ? state.Transcript : [StepRunner.Echo(line), .. outputs],
        };
    }

    /// <summary>The checker's other commands only look. What <c>model offers</c> prints has not happened.</summary>
    private static bool TakesSteps(List<string> words) =>
        words is [LessonCommand.ModelPalette, "take" or "move" or "deliver" or "drop" or "check" or "place", ..];

    private static LessonState WithoutMoves(LessonState state, GoalAttempt attempt) =>
        state with { Done = state.Step.Goal!.SetUpCount, Values = attempt.Values, Attempt = null, Transcript = [] };

    private static LessonState Reached(LessonState state) => (state with { Done = state.Step.Commands.Count }).Concluded();

    /// <summary>The stage says a little more than a solution does, such as the nodes of a message, or that a cut is added.</summary>
    private static bool IsMeant(string wanted, string made) =>
        !CommandLine.Split(wanted).Except(CommandLine.Split(made).SelectMany(word => word.Split('=').Append(word))).Any();

    /// <summary>In the checker a move is a single step, so it says nothing about the solution's commands.</summary>
    private static bool HasOtherCommands(LessonState state)
    {
        var made = state.Attempt!.Moves.Select(move => move.Line).Where(line => line != LessonGoal.Wait).ToList();
        var wanted = state.Step.Solution.Where(state.Step.IsMove).Select(command => state.Fill(command.Line)).ToList();
        return !state.Step.IsForModel && (made.Count != wanted.Count || !wanted.Zip(made).All(pair => IsMeant(pair.First, pair.Second)));
    }

    private async Task<IReadOnlyList<Output>> RunMove(LessonState state, string line, CancellationToken stopped)
    {
        stage?.Confine(state.Step.Goal!.Buttons.Any(button => state.Fill(button.Line) == line) ? null : state);
        try
        {
            return await host.Run(line, stopped).ConfigureAwait(false);
        }
        finally
        {
            stage?.Confine(null);
        }
    }

    private GoalAttempt OpenAttempt() => Current.State is { Phase: LessonPhase.Goal, Attempt: { } attempt }
        ? attempt
        : throw new CommandFailed("No goal is open: lesson show says where you are.");

    private LessonState Pose(LessonState state) =>
        Continue(state with { Attempt = new GoalAttempt(state.Values, stage?.Bookmark(state.Step)), Transcript = [] });

    private LessonState Continue(LessonState state)
    {
        stage?.Pose(state);
        var attempt = state.Attempt!;
        if (attempt.Moves.Any(move => state.Step.Goal!.Spoilers.Any(line => state.Fill(line) == move.Line)))
        {
            attempt = attempt with { Outlook = new GoalOutlook(null, "The goal is out of reach from here.") };
        }

        return state with { Phase = LessonPhase.Goal, Attempt = attempt };
    }

    /// <returns>The values of all names, if the goal is reached within its pace.</returns>
    private async Task<Map<string, string>?> AwaitGoal(LessonState state, CancellationToken stopped)
    {
        var goal = state.Step.Goal!;
        for (var passed = TimeSpan.Zero; ; passed += BetweenChecks)
        {
            var hasGotAll = state.Attempt!.AwaitedOf(goal).IsEmpty;
            if (hasGotAll && await Check(state.Step.Checks, state.Values, stopped).ConfigureAwait(false) is { } values)
            {
                return values;
            }

            if (state.Step.IsForModel || passed >= goal.Pace)
            {
                return null;
            }

            await host.Wait(BetweenChecks, stopped).ConfigureAwait(false);
        }
    }

    /// <returns>The values of all names, if these commands all come true now.</returns>
    private async Task<Map<string, string>?> Check(IEnumerable<LessonCommand> checks, Map<string, string> values, CancellationToken stopped)
    {
        foreach (var check in checks)
        {
            var seen = new Observation(check, await host.Run(LinePattern.Fill(check.Line, values), stopped).ConfigureAwait(false), values);
            if (seen.Miss is not null)
            {
                return null;
            }

            values = seen.Values;
        }

        return values;
    }

    /// <summary>The first command of the solution that the student has yet to give, unless the solution waits before it.</summary>
    private async Task<string> NextOfSolution(LessonState state, CancellationToken stopped)
    {
        var made = new Queue<string>(state.Attempt!.Moves.Select(move => move.Line));
        var waits = new List<LessonCommand>();
        foreach (var command in state.Step.Solution)
        {
            var line = state.Fill(command.Line);
            if (!state.Step.IsMove(command))
            {
                waits.Add(command);
            }
            else if (!made.Any(move => IsMeant(line, move)))
            {
                return await Check(waits.TakeLast(1), state.Values, stopped).ConfigureAwait(false) is null ? LessonGoal.Wait : line;
            }
            else
            {
                made = new(made.SkipWhile(move => !IsMeant(line, move)).Skip(1));
                waits.Clear();
            }
        }

        var last = state.Step.Solution.LastOrDefault();
        return last is { Repeats: true } && state.Step.IsMove(last) ? state.Fill(last.Line) : LessonGoal.Wait;
    }
}
