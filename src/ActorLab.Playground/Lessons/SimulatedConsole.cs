using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The console of a simulated cluster: the commands of a watched run, and the others that lessons use.</summary>
/// <param name="form">The scenario that runs.</param>
/// <param name="nodes">On how many nodes.</param>
/// <param name="cluster">Starts with the first command.</param>
internal sealed class SimulatedConsole(ClusterForm form, int nodes, Lazy<SimulatedCluster> cluster)
{
    private static readonly TimeSpan BetweenCommands = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(5);

    /// <summary>A balanced operation goes through the lab's front door, which is not a role.</summary>
    private readonly SimulatedCommands _commands =
        new(form with { Operations = [.. form.Operations.Where(kind => !kind.IsBalanced)] }, NodeId.Range(nodes));

    public PaletteSet Palettes => field ??= BuildPalettes();

    private SimulatedCluster Cluster => cluster.Value;

    /// <summary>Whether it has the command and all its switches. Each <c>{name}</c> is taken for a node.</summary>
    public bool Knows(string line)
    {
        try
        {
            var (palette, _, given) = Parse(LinePattern.Fill(line, LinePattern.NamesIn(line).Distinct().ToMap(name => name, _ => "n1")));
            return palette is not ("live" or "time") || (given.TextOrNull("scenario") ?? form.Name) == form.Name;
        }
        catch (BadInput)
        {
            return false;
        }
    }

    public void Run(string line, Action<Output> write)
    {
        var (palette, name, given) = Parse(line);
        var (_, command) = Palettes.Find(palette, name);
        Wait(BetweenCommands);
        if (command.Handler is { } handler)
        {
            handler(given.WritingTo(write), CancellationToken.None).GetAwaiter().GetResult();
        }
        else
        {
            Finish(_commands.Start(Cluster.Nodes, line), write);
        }
    }

    public void Wait(TimeSpan time) => Cluster.Wait(time);

    private static Command Of(Command command, Action<CommandContext> handle) => command with
    {
        Handler = (given, _) =>
        {
            handle(given);
            return Task.CompletedTask;
        },
    };

    private (string Palette, string Command, CommandContext Given) Parse(string line) =>
        Commands.Parse(line, Palettes, NodeId.Range(nodes));

    private void Finish(Reply reply, Action<Output> write)
    {
        if (reply.IsWaiting && Cluster.IsPaused)
        {
            write(new Output.Line([$"{reply.Awaited} has the operation, and time is paused"]));
            return;
        }

        if (reply.IsWaiting)
        {
            Cluster.Nodes.RunUntil(() => !reply.IsWaiting, reply.Deadline);
            reply.Poll(reply.Deadline); // a violation stops the clock
        }

        reply.Outputs.ForEach(write);
        if (reply.Failure is { } failure)
        {
            throw failure;
        }
    }

    /// <summary>Slow motion has no effect in simulated time.</summary>
    private PaletteSet BuildPalettes() => new(
    [
        .. _commands.Palettes.Palettes.Where(palette => palette.Name != "time"),
        new Palette("time", "The simulator's time.",
        [
            Of(TimeSyntax.Slow, c => SetPaused(c, false)),
            Of(TimeSyntax.Pause, c => SetPaused(c, true)),
            Of(TimeSyntax.Resume, c => SetPaused(c, false)),
            Of(TimeSyntax.Show, ShowTime),
            Of(TimeSyntax.Until, RunToGoal),
        ]),
    ]);

    private void SetPaused(CommandContext c, bool isPaused)
    {
        Cluster.IsPaused = isPaused;
        ShowTime(c);
    }

    private void ShowTime(CommandContext c) => c.Line($"{form.Name} {(Cluster.IsPaused ? "is paused" : "runs in simulated time")}");

    private void RunToGoal(CommandContext c)
    {
        var goal = TimeGoal.Of(Cluster.Scenario, c.Text("moment"));
        var words = new TurnWords(Cluster.Scenario, form.Live);
        var steps = new List<SlowStep>();
        var isReached = false;
        Cluster.TurnTaken += Tell;
        Cluster.Nodes.RunUntil(() => isReached, Cluster.Run.Now + UsualLimit);
        Cluster.TurnTaken -= Tell;
        TimeText.Show(c, steps.TakeLast(TimeGoal.StepsShown));
        SetPaused(c, true);
        if (!isReached)
        {
            throw new CommandFailed($"No {goal.Name} came in time.");
        }

        void Tell(TurnSeen turn)
        {
            if (words.Of(turn.AsHappening()) is { } told)
            {
                steps.Add(new SlowStep(steps.Count, (long)Cluster.Run.Now.TotalMicroseconds, told));
                isReached |= goal.IsIt(steps[^1]);
            }
        }
    }
}
