using System.Globalization;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>fault</c>: plans of faults with times, as <c>lab simulate --plan</c> plays them.</summary>
internal sealed class FaultPalette(
    NodeSurvey survey, FaultPlans faults, FaultPlayer player, FaultStriker striker, LabShape shape, Action<FaultPlan> requirePossible)
{
    /// <summary>The largest plan that is read.</summary>
    public const int MostBytes = 512 * 1024;

    private static readonly TimeSpan Longest = TimeSpan.FromHours(1);

    public Palette Palette => new("fault", "Injects faults on a schedule, from the same kind of file as lab simulate --plan.",
    [
        new Command("run", "Runs a fault plan: its initial faults, then its schedule. They stay in force until fault stop.")
        {
            Parameters =
            [
                Parameter.File("plan", "a JSON file, read where pbm runs", MostBytes),
                Parameter.Flag("wait", "wait until the schedule ends; interrupting the wait does not stop the plan"),
            ],
            Example = "fault run plan.json",
            GoesOn = "The plan is still running: fault stop ends it.",
            TimeLimit = Longest + TimeSpan.FromMinutes(1),
            Handler = Run,
        },
        new Command("show", "Shows the plan's progress and the faults in force.")
        {
            Example = "fault show",
            Handler = Command.AtOnce(Show),
        },
        new Command("stop", "Stops the plan and undoes its partitions, rules, clocks and pauses. Nodes that it killed stay down.")
        {
            Example = "fault stop",
            Handler = Stop,
        },
    ]);

    /// <summary>The plan in a text, if it can strike this lab.</summary>
    /// <exception cref="BadInput">It cannot; says what, and where.</exception>
    private FaultPlan Read(string text)
    {
        FaultPlan plan;
        try
        {
            plan = FaultJson.Read(text);
        }
        catch (FormatException e)
        {
            throw new BadInput(FileKind.MismatchOfText(text, "--plan") ?? e.Message);
        }

        requirePossible(plan);
        var forgets = shape.Store == "memory";
        if (FaultStriker.Obstacle(new FaultAction.Messages(plan.Messages), forgets) is { } wrong)
        {
            throw new BadInput($"The fault plan cannot be run: messages: {wrong}");
        }

        foreach (var (fault, i) in plan.Schedule.Select((fault, i) => (fault, i)))
        {
            var obstacle = fault.At > Longest
                ? $"it is scheduled at {Durations.Format(fault.At)}, but a plan may last at most {Durations.Format(Longest)}."
                : FaultStriker.Obstacle(fault.Action, forgets);
            if (obstacle is not null)
            {
                throw new BadInput($"The fault plan cannot be run: schedule[{i.ToString(CultureInfo.InvariantCulture)}]: {obstacle}");
            }
        }

        var mine = plan.Schedule.SelectMany(fault => (fault.Action as FaultAction.SetLinks)?.Rules ?? []).Concat(plan.Links).Select(rule => rule.Id).ToSet();
        var others = faults.Current.Links.Select(rule => rule.Id).ToSet().Except(striker.Rules);
        return mine.FirstOrDefault(others.Contains) is { } both
            ? throw new BadInput($"The fault plan has a rule {both}, but that id is in use: remove the other with link clear {both}, or rename the plan's.")
            : plan;
    }

    private async Task Run(CommandContext c, CancellationToken stopped)
    {
        var plan = Read(c.Text("plan"));
        await player.Start(plan, stopped).ConfigureAwait(false);
        var scheduled = player.Faults;
        var struck = scheduled.Count(fault => fault.Struck is not null);
        var advice = scheduled.Count > struck
            ? $" within {Durations.Format(scheduled[^1].At)}: fault show reports its progress, fault stop ends it"
            : "; fault stop undoes it";
        c.Line(scheduled.Count == 0
            ? "The plan has no faults in it."
            : $"{struck} in force from the start, {scheduled.Count - struck} to come{advice}");
        if (c.Flag("wait"))
        {
            await player.Playing.WaitAsync(stopped).ConfigureAwait(false);
            Show(c);
            if (player.Faults.FirstOrDefault(fault => fault.Trouble is not null) is { } failed)
            {
                throw new CommandFailed($"Some faults could not be applied: {FaultWords.Of(failed.Action)}: {failed.Trouble}");
            }
        }
    }

    private void Show(CommandContext c)
    {
        var scheduled = player.Faults;
        if (scheduled.Count > 0)
        {
            c.Table(
                [Column.Right("at"), "fault", "struck"],
                scheduled.Select(fault => new Cell[]
                {
                    Text(fault.At),
                    SafeText.Shorten(FaultWords.Of(fault.Action), 120),
                    (fault.Struck, fault.Trouble) switch
                    {
                        (null, _) => Cell.Dim(player.IsPlaying ? "to come" : "stopped before"),
                        ({ } at, null) => Cell.Good($"at {Text(at)}"),
                        (_, { } trouble) => Cell.Bad(trouble),
                    },
                }),
                player.IsPlaying ? $"played for {Text(player.Elapsed)}" : "the plan has finished; fault stop undoes the remaining faults");
        }
        else
        {
            c.Line("No fault plan is running: fault run FILE starts one.");
        }

        var plan = faults.Current;
        c.Line(faults.Flapping is { } flapping
            ? $"cuts: {(flapping.Drawn is null ? "" : "some of ")}{flapping.Links.Count} of {survey.Ids.Count * (survey.Ids.Count - 1)} "
                + $"one-way links flap every {Durations.Format(flapping.Period)}"
            : $"cuts: {(plan.Cuts.IsEmpty ? "none" : string.Join(", ", plan.Cuts))}");
        c.Line($"link rules: {(plan.Links.IsEmpty ? "none" : $"{plan.Links.Count}; link show reports what they did")}");
        if (!plan.Messages.IsEmpty)
        {
            c.Line($"rates for messages: {Counted.Of(plan.Messages.Count, "rate", "rates")}");
        }
    }

    private async Task Stop(CommandContext c, CancellationToken stopped)
    {
        var down = await player.Stop(stopped).ConfigureAwait(false);
        c.Line("The plan is stopped: its partitions and rules are removed, and the nodes it paused are resumed.");
        if (down.Count > 0)
        {
            c.Line($"{string.Join(", ", down)} stay down: node start {string.Join(",", down)} starts them", Tone.Warn);
        }
    }

    private static string Text(TimeSpan time) => FormattableString.Invariant($"{time.TotalSeconds:0.00} s");
}
