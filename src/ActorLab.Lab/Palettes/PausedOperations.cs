using System.Collections.Concurrent;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>
/// An operation cannot end while its scenario's time is paused, and whoever would step is waiting for it. So its command returns, the
/// operation goes on, and a later <c>time</c> command prints what came of it.
/// </summary>
internal sealed class PausedOperations(ScenarioBoard board, LabTime labTime)
{
    private const int MaxPending = 64;

    /// <summary>For an operation to reach its role, and for an answer that a role gave to come back.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(3);

    private readonly ConcurrentDictionary<Pending, bool> _pending = new();

    /// <summary>The palette of a scenario, with its operations behaving so.</summary>
    public Palette In(Palette palette, LabScenario scenario) => palette with
    {
        Commands =
        [
            .. palette.Commands.Select(command => scenario.Operations.All(kind => kind.Name != command.Name)
                ? command
                : In(command, scenario.Name)),
        ],
    };

    /// <summary>One operation of a scenario, behaving so.</summary>
    public Command In(Command command, string scenario) => command with { Handler = (c, stopped) => Run(scenario, command, c, stopped) };

    /// <summary>Prints the operations that have ended since.</summary>
    /// <param name="c">Where.</param>
    /// <param name="awaitsOne">An answer is likely on its way.</param>
    public async Task Report(CommandContext c, bool awaitsOne)
    {
        Forget();
        if (awaitsOne && _pending.Keys.Select(one => one.Running).ToList() is { Count: > 0 } running)
        {
            await ((Task)Task.WhenAny(running)).WaitAsync(Patience / 6).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        foreach (var ended in _pending.Keys.Where(one => one.Running.IsCompleted && _pending.TryRemove(one, out _)))
        {
            c.Line($"{ended.Plan.Name} {ended.Name} has ended:", Tone.Dim);
            foreach (var output in ended.Outputs.Where(output => output is not Output.Progress))
            {
                c.Repeat(output);
            }

            if (ended.Running.Exception?.InnerException is { } failure)
            {
                c.Line(failure.Message, Tone.Bad);
            }
        }
    }

    private async Task Run(string scenario, Command command, CommandContext c, CancellationToken stopped)
    {
        if (board.Current.Scenarios.FirstOrDefault(plan => plan.Name == scenario) is not { } plan
            || labTime.Of(plan) is not { } time)
        {
            await command.Handler!(c, stopped).ConfigureAwait(false);
            return;
        }

        Forget();
        if (_pending.Count >= MaxPending)
        {
            throw new CommandFailed($"{MaxPending} operations wait for time to pass, or to be shown: time resume lets them end.");
        }

        var outputs = new ConcurrentQueue<Output>();
        var last = time.State.LastStep;
        var running = command.Handler!(c.WritingTo(outputs.Enqueue), CancellationToken.None);
        var asked = await Admitted(time, last, running, stopped).ConfigureAwait(false);
        await Task.WhenAny(running, time.Paused).WaitAsync(stopped).ConfigureAwait(false);
        if (time.State.Steps.Any(step => step.Number > last && step.Turn.Answers))
        {
            await running.WaitAsync(Patience / 6, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        }

        if (running.IsCompleted)
        {
            foreach (var output in outputs)
            {
                c.Repeat(output);
            }

            await running.ConfigureAwait(false);
            return;
        }

        _pending[new Pending(
            plan, asked is [var first, ..] ? $"{command.Name} at {first.Turn.Role}" : command.Name, running, outputs)] = true;
        SlowStep.Show(c, asked);
        c.Line("Time is paused, so this has not ended yet. time step takes it further, and prints its answer.", Tone.Warn);
    }

    /// <summary>Whoever stops a scenario has given up on its operations.</summary>
    private void Forget()
    {
        foreach (var stopped in _pending.Keys.Where(one => !board.Current.Scenarios.Contains(one.Plan)))
        {
            _pending.TryRemove(stopped, out _);
        }
    }

    /// <summary>The operation's first turn; none if it ended before it, or did not get there in time.</summary>
    private static async Task<List<SlowStep>> Admitted(HeldTime time, long last, Task running, CancellationToken stopped)
    {
        using var patience = new CancellationTokenSource(Patience);
        List<SlowStep> asked = [];
        while (asked.Count == 0 && !running.IsCompleted && !patience.IsCancellationRequested)
        {
            await running.WaitAsync(TimeSpan.FromMilliseconds(20), stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            await ((Task)time.Look(stopped)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing); // time may have been resumed
            stopped.ThrowIfCancellationRequested();
            asked = [.. time.State.Steps.Where(step => step.Number > last && step.Turn.IsAsked)];
        }

        return asked;
    }

    private sealed record Pending(ScenarioPlan Plan, string Name, Task Running, ConcurrentQueue<Output> Outputs);
}
