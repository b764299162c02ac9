using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>time</c> for roles: it holds their timers and clocks too, and can run to a highlight.</summary>
internal sealed class RoleTimePalette(ScenarioBoard board, LabTime labTime, NodeLimits limits, PausedOperations operations)
    : TimePalette(labTime, limits, operations)
{
    public Palette Palette => new(Name, "A scenario's time: slow motion, pause and single steps, on the real processes.",
    [
        SlowCommand,
        PauseCommand,
        StepCommand,
        TimeSyntax.Until with { Handler = Until, GoesOn = "Time still runs to that moment: time pause stops it now." },
        .. MessageCommands,
        ShowCommand,
        ResumeCommand,
    ]);

    protected override bool HoldsTimers => true;

    protected override string? WhyNotHeld(ScenarioPlan plan) => base.WhyNotHeld(plan) ?? LabTime.WhyNot(board.Build(plan));

    protected override ScenarioPlan PlanOf(CommandContext c)
    {
        if (c.TextOrNull("scenario") is { } name)
        {
            return board.PlanOf(board.Runs(name) ? name : Aliases.Scenario(name));
        }

        var running = board.Current.Scenarios;
        return running.LastOrDefault(plan => Time.Of(plan) is not null)
            ?? running.LastOrDefault()
            ?? throw new CommandFailed("No scenario is running: scenario start raft starts one.");
    }

    private async Task Until(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var goal = TimeGoal.Of(board.Build(plan), c.Text("moment"));
        var time = await Hold(plan, stopped).ConfigureAwait(false);
        if (c.Flag("or-past") && time.State.Steps.FirstOrDefault(step => step.Number > time.LastGoal && goal.IsIt(step)) is { } past)
        {
            time.LastGoal = past.Number;
            c.Line("You have already stepped over it:", Tone.Dim);
            SlowStep.Show(c, [past]);
            return;
        }

        var last = time.State.LastStep;
        await time.Play((int?)c.IntegerOrNull("slow") ?? time.State.Slow ?? 1, goal, stopped).ConfigureAwait(false);
        await ((Task)goal.Reached.Task).WaitAsync(c.Duration("timeout"), stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        stopped.ThrowIfCancellationRequested();
        if (goal.Reached.Task is { IsCompleted: true, Result: null })
        {
            throw new CommandFailed($"Another command changed the time of {plan.Name} before the next {goal.Name}.");
        }

        var isReached = goal.Reached.Task.IsCompleted;
        await (isReached ? time.Look(stopped) : time.Play(null, null, stopped)).ConfigureAwait(false);
        if (!isReached)
        {
            throw new CommandFailed($"No {goal.Name} came within {Durations.Format(c.Duration("timeout"))}. Time is paused.");
        }

        var steps = time.State.Steps.Where(step => step.Number > last).TakeLast(TimeGoal.StepsShown).ToList();
        if (steps is [var first, ..] && first.Number - last > 1)
        {
            c.Line($"after {Counted.Of(first.Number - last - 1, "earlier step")}:", Tone.Dim);
        }

        await Tell(c, steps).ConfigureAwait(false);
        c.Line($"{plan.Name} is paused, {TimeText.WaitingIn(time.State, HoldsTimers)}");
    }
}
