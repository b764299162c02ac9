using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>time</c>: slows a scenario down, pauses it, and takes it a step at a time.</summary>
internal abstract class TimePalette(LabTime labTime, NodeLimits limits, PausedOperations operations)
{
    public const string Name = "time";

    protected LabTime Time => labTime;

    /// <summary>Whether the nodes' timers are held too, and not only their messages.</summary>
    protected abstract bool HoldsTimers { get; }

    protected IEnumerable<Command> MessageCommands =>
    [
        OnMessage(TimeSyntax.Deliver, MoveKind.Deliver),
        OnMessage(TimeSyntax.Drop, MoveKind.Drop),
        OnMessage(TimeSyntax.Duplicate, MoveKind.Duplicate),
    ];

    protected Command ResumeCommand => TimeSyntax.Resume with { Handler = Resume };

    protected Command SlowCommand => TimeSyntax.Slow with { Handler = Slow };

    protected Command PauseCommand => TimeSyntax.Pause with { Handler = Pause };

    protected Command StepCommand => TimeSyntax.Step with { Handler = Step };

    protected Command ShowCommand => TimeSyntax.Show with { Handler = Show };

    /// <summary>The running scenario that a command means.</summary>
    protected abstract ScenarioPlan PlanOf(CommandContext c);

    /// <summary>Why a scenario's time cannot be held; null if it can.</summary>
    protected virtual string? WhyNotHeld(ScenarioPlan plan) =>
        limits.Gates ? "This lab's nodes have actorlab.gates = on, so their gates decide what happens when." : null;

    /// <summary>Warns of what keeps running in real time.</summary>
    protected virtual void WarnOfRealTime(CommandContext c)
    {
    }

    protected Task<HeldTime> Hold(ScenarioPlan plan, CancellationToken stopped) =>
        labTime.Of(plan) is { } time ? Task.FromResult(time)
        : WhyNotHeld(plan) is { } reason ? throw new CommandFailed(reason)
        : labTime.Hold(plan, stopped);

    protected Task Tell(CommandContext c, IReadOnlyList<SlowStep> steps)
    {
        SlowStep.Show(c, steps);
        return operations.Report(c, awaitsOne: steps.Any(step => step.Turn.Answers));
    }

    /// <summary>A cluster numbers its messages from 1. The simulator and the checker have other ranges.</summary>
    private Command OnMessage(Command command, MoveKind kind) => command with
    {
        Parameters = [command.Parameters[0].Between(1, int.MaxValue), .. command.Parameters.Skip(1)],
        Handler = (c, stopped) => Do(kind, c, stopped),
    };

    private async Task Slow(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var factor = (int)c.Integer("factor");
        await (await Hold(plan, stopped).ConfigureAwait(false)).Play(factor, null, stopped).ConfigureAwait(false);
        c.Line($"{plan.Name} runs {TimeText.SpeedOf(factor)}");
        WarnOfRealTime(c);
    }

    private async Task Pause(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var time = await Hold(plan, stopped).ConfigureAwait(false);
        await time.Play(null, null, stopped).ConfigureAwait(false);
        c.Line($"{plan.Name} is paused, {TimeText.WaitingIn(time.State, HoldsTimers)}");
        WarnOfRealTime(c);
    }

    private async Task Step(CommandContext c, CancellationToken stopped)
    {
        var time = await Hold(PlanOf(c), stopped).ConfigureAwait(false);
        for (var i = 0; i < c.Integer("count"); i++)
        {
            try
            {
                await Tell(c, await time.Step(stopped).ConfigureAwait(false)).ConfigureAwait(false);
            }
            catch (CommandFailed end) when (i > 0)
            {
                c.Line(end.Message, Tone.Dim);
                return;
            }

            await c.Room(stopped).ConfigureAwait(false);
        }
    }

    private async Task Do(MoveKind kind, CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var time = labTime.Of(plan)
            ?? throw new CommandFailed($"{plan.Name} runs at full speed, so no message waits: time pause first.");
        await Tell(c, await time.Do(kind, c.Integer("message"), stopped).ConfigureAwait(false)).ConfigureAwait(false);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        if (labTime.Of(plan) is not { } time)
        {
            c.Line($"{plan.Name} runs at full speed");
        }
        else
        {
            await time.Look(stopped).ConfigureAwait(false);
            TimeText.Show(c, plan.Name, time.State, HoldsTimers);
            WarnOfRealTime(c);
        }

        await operations.Report(c, awaitsOne: false).ConfigureAwait(false);
    }

    private async Task Resume(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var wasHeld = await labTime.Release(plan).ConfigureAwait(false);
        c.Line($"{plan.Name} {(wasHeld ? "runs at full speed again" : "already runs at full speed")}");
        await operations.Report(c, awaitsOne: true).ConfigureAwait(false);
    }
}
