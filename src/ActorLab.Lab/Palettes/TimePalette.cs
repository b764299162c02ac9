using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>time</c>: slows a scenario down, pauses it, and takes it a step at a time.</summary>
internal abstract class TimePalette(LabTime labTime, NodeLimits limits, PausedOperations operations)
{
    public const string Name = "time";

    protected const int MaxSlow = 10_000;

    private static readonly Parameter Message = Parameter.Integer("message", "its number in time show").Between(1, int.MaxValue);

    protected LabTime Time => labTime;

    /// <summary>Whether the nodes' timers are held too, and not only their messages.</summary>
    protected abstract bool HoldsTimers { get; }

    protected IEnumerable<Command> MessageCommands =>
    [
        FaultSyntax.Deliver(Message) with { Handler = (c, stopped) => Do(MoveKind.Deliver, c, stopped) },
        FaultSyntax.Drop(Message) with { Handler = (c, stopped) => Do(MoveKind.Drop, c, stopped) },
        FaultSyntax.Duplicate(Message) with { Handler = (c, stopped) => Do(MoveKind.Duplicate, c, stopped) },
    ];

    protected Command ResumeCommand => Of("resume", "Lets time run at full speed again.", "", Resume);

    protected Command SlowCommand(string summary) =>
        Of("slow", summary, "20", Slow, Parameter.Integer("factor", "how many times slower").Between(1, MaxSlow));

    protected Command PauseCommand(string summary) => Of("pause", summary, "", Pause);

    protected Command StepCommand(string summary) =>
        Of("step", summary, "3", Step, Parameter.Integer("count", "how many steps").Between(1, 1_000).Or(1));

    protected Command ShowCommand(string summary) => Of("show", summary, "", Show);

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
        TimeText.Show(c, steps);
        return operations.Report(c, awaitsOne: steps.Any(step => step.Turn.Answers));
    }

    protected static Command Of(string name, string summary, string example, CommandHandler handler, params Parameter[] parameters) =>
        FaultSyntax.OnTime($"{name} {example}".TrimEnd(), summary, parameters) with { Handler = handler };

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
