using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Lab;

/// <summary><c>time</c>: slows a scenario down, pauses it, and takes it a step at a time.</summary>
internal sealed class TimePalette(LabContext lab, PausedOperations operations)
{
    public const string Name = "time";

    private const int MaxSlow = 10_000;
    private const int StepsBeforeGoal = 12;
    private const string AnyHighlight = "highlight";

    private static readonly Parameter Scenario =
        Parameter.Text("scenario", "which one; the one whose time is held, or else the last one started, when left out", 100).AsSwitch();

    private static readonly Parameter Message = Parameter.Integer("message", "its number in time show").Between(1, int.MaxValue);

    /// <summary>What the commands do to a program. It has no highlights, and sends when it likes, so there is no <c>until</c>.</summary>
    private static readonly Dictionary<string, string> ForPrograms = new()
    {
        ["slow"] = "Lets messages between nodes take so many times longer than about 15 ms.",
        ["pause"] = "Keeps all messages between nodes in flight. The programs' timers go on.",
        ["step"] = "Pauses, and then delivers the next message.",
        ["show"] = "Lists the messages in flight.",
    };

    public Palette Palette => lab.Bin is null ? OfRoles : new(
        Name, $"Slow motion, pause and single steps. {LivePrograms.RealTimers}",
        [
            .. OfRoles.Commands.Where(command => command.Name != "until")
                .Select(command => command with { Description = ForPrograms.GetValueOrDefault(command.Name) ?? command.Description }),
        ]);

    private Palette OfRoles => new(Name, "A scenario's time: slow motion, pause and single steps, on the real processes.",
    [
        Of("slow", "Lets timers, clocks, messages and time limits run so many times slower.", "20", Slow,
            Parameter.Integer("factor", "how many times slower").Between(1, MaxSlow)),
        Of("pause", "Stops time. Messages stay in flight, and timers stay as they are.", "", Pause),
        Of("step", "Pauses, and then delivers the next message or fires the next timer.", "3", Step,
            Parameter.Integer("count", "how many steps").Between(1, 1_000).Or(1)),
        Of("until", "Lets time run to the next highlight, or until a kind of message is sent, and pauses there.", "election", Until,
            Parameter.Text("moment", $"election, decision, cut, {AnyHighlight} for any of them, or the name of a message", 100),
            Parameter.Integer("slow", "how many times slower time runs until then").AsSwitch().Between(1, MaxSlow),
            Parameter.Flag("or-past", "if you have stepped over such a moment since the last time until, show that one instead"),
            Parameter.Duration("timeout", "how long to wait, in real time").AsSwitch()
                .Between(TimeSpan.FromMilliseconds(100), TimeSpan.FromHours(1)).Or(TimeSpan.FromSeconds(60))) with
        {
            GoesOn = "Time still runs to that moment: time pause stops it now.",
        },
        Of("deliver", "Delivers a message in flight now.", "7", (c, stopped) => Do(MoveKind.Deliver, c, stopped), Message),
        Of("drop", "Loses a message in flight.", "7", (c, stopped) => Do(MoveKind.Drop, c, stopped), Message),
        Of("duplicate", "Puts a copy beside a message in flight.", "7", (c, stopped) => Do(MoveKind.Duplicate, c, stopped), Message),
        Of("show", "Lists the messages in flight and the armed timers.", "", Show),
        Of("resume", "Lets time run at full speed again.", "", Resume),
    ]);

    private static Command Of(string name, string summary, string example, CommandHandler handler, params Parameter[] parameters) =>
        new(name, summary) { Parameters = [.. parameters, Scenario], Example = $"{Name} {name} {example}".TrimEnd(), Handler = handler };

    private async Task Slow(CommandContext c, CancellationToken stopped)
    {
        var (plan, factor) = (PlanOf(c), (int)c.Integer("factor"));
        await (await Hold(plan, stopped).ConfigureAwait(false)).Play(factor, null, stopped).ConfigureAwait(false);
        c.Line($"{plan.Name} runs {TimeText.SpeedOf(factor)}");
        TellOfTimers(c);
    }

    private async Task Pause(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var time = await Hold(plan, stopped).ConfigureAwait(false);
        await time.Play(null, null, stopped).ConfigureAwait(false);
        c.Line($"{plan.Name} is paused, {TimeText.WaitingIn(time.State, lab.HasRoles)}");
        TellOfTimers(c);
    }

    private void TellOfTimers(CommandContext c)
    {
        if (!lab.HasRoles)
        {
            c.Line(LivePrograms.RealTimers, Tone.Warn);
        }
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

    private async Task Until(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var goal = GoalOf(plan, c.Text("moment"));
        var time = await Hold(plan, stopped).ConfigureAwait(false);
        if (c.Flag("or-past") && time.State.Steps.FirstOrDefault(step => step.Number > time.LastGoal && goal.IsIt(step)) is { } past)
        {
            time.LastGoal = past.Number;
            c.Line("You have already stepped over it:", Tone.Dim);
            TimeText.Show(c, [past]);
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

        var steps = time.State.Steps.Where(step => step.Number > last).TakeLast(StepsBeforeGoal).ToList();
        if (steps is [var first, ..] && first.Number - last > 1)
        {
            c.Line($"after {Counted.Of(first.Number - last - 1, "earlier step")}:", Tone.Dim);
        }

        await Tell(c, steps).ConfigureAwait(false);
        c.Line($"{plan.Name} is paused, {TimeText.WaitingIn(time.State, lab.HasRoles)}");
    }

    private async Task Do(MoveKind kind, CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var time = lab.Parts.Time.Of(plan)
            ?? throw new CommandFailed($"{plan.Name} runs at full speed, so no message waits: time pause first.");
        await Tell(c, await time.Do(kind, c.Integer("message"), stopped).ConfigureAwait(false)).ConfigureAwait(false);
    }

    private async Task Show(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        if (lab.Parts.Time.Of(plan) is not { } time)
        {
            c.Line($"{plan.Name} runs at full speed");
        }
        else
        {
            await time.Look(stopped).ConfigureAwait(false);
            TimeText.Show(c, plan.Name, time.State, lab.HasRoles);
            TellOfTimers(c);
        }

        await operations.Report(c, awaitsOne: false).ConfigureAwait(false);
    }

    private async Task Resume(CommandContext c, CancellationToken stopped)
    {
        var plan = PlanOf(c);
        var wasHeld = await lab.Parts.Time.Release(plan).ConfigureAwait(false);
        c.Line($"{plan.Name} {(wasHeld ? "runs at full speed again" : "already runs at full speed")}");
        await operations.Report(c, awaitsOne: true).ConfigureAwait(false);
    }

    private Task Tell(CommandContext c, IReadOnlyList<SlowStep> steps)
    {
        TimeText.Show(c, steps);
        return operations.Report(c, awaitsOne: steps.Any(step => step.Turn.Answers));
    }

    private Task<HeldTime> Hold(ScenarioPlan plan, CancellationToken stopped) =>
        lab.Parts.Time.Of(plan) is { } time ? Task.FromResult(time)
        : lab.Limits.Gates ? throw new CommandFailed("This lab's nodes have actorlab.gates = on, so their gates decide what happens when.")
        : lab.HasRoles && LabTime.WhyNot(lab.Board.Build(plan)) is { } reason ? throw new CommandFailed(reason)
        : lab.Parts.Time.Hold(plan, stopped);

    private ScenarioPlan PlanOf(CommandContext c)
    {
        var running = lab.Board.Current.Scenarios;
        return lab.Bin is { } bin ? bin.PlanOf(c.TextOrNull("scenario"))
            : c.TextOrNull("scenario") is { } name ? lab.Board.PlanOf(lab.Board.Runs(name) ? name : Aliases.Scenario(name))
            : running.LastOrDefault(plan => lab.Parts.Time.Of(plan) is not null)
                ?? (running is [.., var last] ? last : throw new CommandFailed("No scenario is running: scenario start raft starts one."));
    }

    private TimeGoal GoalOf(ScenarioPlan plan, string moment)
    {
        var kinds = Enum.GetValues<HighlightKind>().ToDictionary(kind => kind.ToString().ToLowerInvariant());
        var messages = MessageNames.Of(lab.Board.Build(plan));
        return moment == AnyHighlight ? new(moment, step => step.Turn.Highlight is not null)
            : kinds.TryGetValue(moment, out var wanted) ? new(moment, step => step.Turn.Highlight?.Kind == wanted)
            : messages.FirstOrDefault(name => name.Equals(moment, StringComparison.OrdinalIgnoreCase)) is { } message
                ? new(message, step => step.Turn.Kinds.Contains(message))
            : throw new BadInput(Suggest.Unknown("moment", moment, [.. kinds.Keys, AnyHighlight, .. messages]));
    }
}
