using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

// A student may type a step's commands, or do them with the mouse. They count, because running them once more would change the outcome.
public sealed partial class LessonSession
{
    /// <summary>Returns a listener if the call is the command that the lesson would run next.</summary>
    public Action<Output>? Overhear(Console.Call call)
    {
        if (Current.State is { Phase: LessonPhase.Goal } posed && call.Palette is not (PaletteName or "live"))
        {
            var undo = stage?.Bookmark(posed.Step);
            if (undo is null || call.Palette != LessonCommand.ModelPalette)
            {
                return Listen(outputs => HeardMove(call, outputs, undo));
            }

            stage!.Confine(posed.Step.Goal!.Buttons.Any(button => IsSame(call, posed.Fill(button.Line))) ? null : posed);
            return Listen(outputs =>
            {
                stage.Confine(null);
                HeardMove(call, outputs, undo);
            });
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
        // A command that was refused is no move. In the checker, neither is one that only looks.
        var code = ((Output.Exit)outputs[^1]).Code;
        if (call.Palette == LessonCommand.ModelPalette ? !TakesSteps([call.Palette, call.Command])
            : undo is not null || code == ExitCode.BadInput)
        {
            return;
        }

        if (call.Palette == LessonCommand.ModelPalette && code != ExitCode.Success)
        {
            undo?.Invoke(); // It may have taken its first steps.
            return;
        }

        lock (_gate)
        {
            if (_running is null && _state is { Phase: LessonPhase.Goal, Attempt.Moves.Count: < MaxMoves } state)
            {
                _state = WithShots(state, Continue(WithMove(state, LineOf(call), [.. outputs.SkipLast(1)], undo)));
                _version++;
            }
        }
    }

    /// <summary>With its switches, which a goal's patterns may name.</summary>
    private string LineOf(Console.Call call)
    {
        var parameters = host.Palettes.Palettes.Where(palette => palette.Name == call.Palette).SelectMany(palette => palette.Commands)
            .Where(command => command.Name == call.Command).SelectMany(command => command.Parameters);
        var words = parameters.Where(parameter => call.Arguments.ContainsKey(parameter.Name)).SelectMany(parameter => parameter switch
        {
            { Kind: ParameterKind.Flag } => [$"--{parameter.Name}"],
            { Positional: false } => [$"--{parameter.Name}", .. call.Arguments[parameter.Name]],
            _ => call.Arguments[parameter.Name],
        });
        return string.Join(' ', [call.Palette, call.Command, .. words.Select(ShellWord.Of)]);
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
