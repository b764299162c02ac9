using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

// A student may type a step's commands, or do them with the mouse. They count, because running them once more would change the outcome.
internal sealed partial class LessonSession
{
    /// <summary>Returns a listener if the call is the command that the lesson would run next.</summary>
    public Action<Output>? Overhear(Console.Call call)
    {
        if (Current.State is { Phase: LessonPhase.Goal } posed && call.Palette is not (PaletteName or "live"))
        {
            var undo = stage?.Bookmark(posed.Step);
            return Listen(outputs => HeardMove(call, outputs, undo));
        }

        if (Awaited() is not ({ IsForLab: false } command, var line) || !IsSame(call, line))
        {
            return null;
        }

        return Listen(outputs => Heard(command, outputs));
    }

    /// <summary>Runs a command of the program <c>lab</c> that a student typed.</summary>
    /// <exception cref="BadInput">A lesson may not run it.</exception>
    public async Task<IReadOnlyList<Output>> RunLab(string line, CancellationToken stopped)
    {
        var outputs = await host.Run(line, stopped).ConfigureAwait(false);
        if (Awaited() is ({ } command, var awaited) && CommandLine.Split(awaited).SequenceEqual(CommandLine.Split(line)))
        {
            Heard(command, outputs);
        }

        return outputs;
    }

    private static Action<Output> Listen(Action<IReadOnlyList<Output>> ended)
    {
        const int maxKept = 10_000; // A command may stream for ever.
        var outputs = new List<Output>();
        return output =>
        {
            if (outputs.Count < maxKept || output is Output.Exit)
            {
                outputs.Add(output);
            }

            if (output is Output.Exit)
            {
                ended(outputs);
            }
        };
    }

    private (LessonCommand? Command, string Line) Awaited() =>
        Current.State is { Phase: not LessonPhase.Running, Step.Goal: null, Command: { } command } state
            ? (command, state.Fill(command.Line))
            : (null, "");

    /// <summary>A command that was given beside the lesson is a move too. The goal is checked at the next one, or on request.</summary>
    private void HeardMove(Console.Call call, IReadOnlyList<Output> outputs, Action? undo)
    {
        // In the checker, a command that only looks is no move, and neither is one that was refused.
        var isModelMove = call.Command is "take" or "move" or "deliver" or "drop" or "check" or "place";
        if (call.Palette == LessonCommand.ModelPalette ? !isModelMove || outputs[^1] is not Output.Exit { Code: ExitCode.Success }
            : undo is not null)
        {
            return;
        }

        lock (_gate)
        {
            if (_running is null && _state is { Phase: LessonPhase.Goal, Attempt.Moves.Count: < MaxMoves } state)
            {
                var values = call.Arguments.Values.SelectMany(words => words).Select(ShellWord.Of);
                var line = string.Join(' ', [call.Palette, call.Command, .. values]);
                _state = WithShots(state, Continue(WithMove(state, line, [.. outputs.SkipLast(1)], undo)));
                _version++;
            }
        }
    }

    private bool IsSame(Console.Call call, string line)
    {
        var awaited = CommandLine.Parse(CommandLine.Split(line), host.Palettes);
        return (call.Palette, call.Command) == (awaited.Palette, awaited.Command) && Given(call).SetEquals(Given(awaited));

        // How long a user is willing to wait does not change what is asked.
        static HashSet<(string, string)> Given(Console.Call one) =>
            [.. one.Arguments.Where(pair => pair.Key != "timeout").Select(pair => (pair.Key, string.Join('\n', pair.Value)))];
    }

    private void Heard(LessonCommand command, IReadOnlyList<Output> outputs)
    {
        lock (_gate)
        {
            if (_running is null && _state is { } state && ReferenceEquals(state.Command, command)
                && new Observation(command, outputs, state.Values) is { Miss: null } seen)
            {
                var transcript = state.Transcript.AddRange([StepRunner.Echo(state.Fill(command.Line)), .. seen.Shown()]);
                _state = WithShots(state, (state with { Phase = LessonPhase.Ready, Transcript = transcript }).With(seen));
                _version++;
            }
        }
    }
}
