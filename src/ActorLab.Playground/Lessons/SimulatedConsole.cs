using ActorLab.Simulation;

namespace ActorLab.Playground;

/// <summary>The console of a simulated cluster: the faults of a watched run, and the other commands that lessons use.</summary>
/// <param name="form">The scenario that runs.</param>
/// <param name="nodes">On how many nodes.</param>
/// <param name="cluster">Starts with the first command.</param>
internal sealed partial class SimulatedConsole(ClusterForm form, int nodes, Lazy<SimulatedCluster> cluster)
{
    private static readonly TimeSpan BetweenCommands = TimeSpan.FromMilliseconds(50);
    private static readonly TimeSpan UsualLimit = TimeSpan.FromSeconds(5);

    private Seq<LinkRule> _rules;

    public PaletteSet Palettes => field ??= BuildPalettes();

    private SimulatedCluster Cluster => cluster.Value;

    /// <summary>Whether it has the command and all its switches. Each <c>{name}</c> is taken for a node.</summary>
    public bool Knows(string line)
    {
        try
        {
            Parse(LinePattern.Fill(line, LinePattern.NamesIn(line).Distinct().ToMap(name => name, _ => "n1")));
            return true;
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
            Cluster.Hand.Obey(line);
        }
    }

    public void Wait(TimeSpan time) => Cluster.Wait(time);

    /// <summary>Only lessons type these commands, so they need no help.</summary>
    private static Command Of(string name, Action<CommandContext> handle, params Parameter[] parameters) => new(name, name)
    {
        Parameters = parameters,
        Handler = (given, _) =>
        {
            handle(given);
            return Task.CompletedTask;
        },
    };

    private (string Palette, string Command, CommandContext Given) Parse(string line) =>
        Commands.Parse(line, Palettes, NodeId.Range(nodes));

    private PaletteSet BuildPalettes()
    {
        var byHand = Commands.ForWatching(form.Name, []);
        var clocks = byHand.Find("clocks");
        Parameter[] affected =
        [
            Parameter.Node("from", "the sender").AsSwitch(), Parameter.Node("to", "the receiver").AsSwitch(),
            Parameter.Text("message", "its type").AsSwitch(),
        ];
        return new(
        [
            new Palette(form.Name, form.Summary, [.. ScenarioCommands()]),
            byHand.Find("node"),
            byHand.Find("partition"),
            clocks with { Commands = [.. clocks.Commands, Of("bound", SetBound, Parameter.Duration("epsilon", "the bound"))] },
            new Palette("live", "The verdict.", [Of("verdict", ShowVerdict, Parameter.Choice("scenario", "which", [form.Name]))]),
            new Palette("link", "Rules for messages.",
            [
                Of("drop", c => Add(c, new LinkRule.Drop()), affected),
                Of("delay", c => Add(c, new LinkRule.Delay { By = c.Duration("by") }), [Parameter.Duration("by", "how long"), .. affected]),
                Of("clear", _ => SetRules([])),
            ]),
            new Palette("time", "The simulator's time.",
            [
                Of("slow", c => SetPaused(c, false), Parameter.Integer("factor", "of no effect in simulated time")),
                Of("pause", c => SetPaused(c, true)),
                Of("resume", c => SetPaused(c, false)),
                Of("show", ShowTime),
                Of("until", RunToGoal, Parameter.Text("moment", "a highlight or a message"),
                    Parameter.Integer("slow", "of no effect in simulated time").AsSwitch(),
                    Parameter.Flag("or-past", "of no effect, since nobody steps by hand")),
            ]),
        ]);
    }

    private void SetBound(CommandContext c)
    {
        foreach (var node in Cluster.Run.Places.Nodes)
        {
            node.Clock.Bound = (long)c.Duration("epsilon").TotalMicroseconds;
        }
    }

    private void ShowVerdict(CommandContext c) =>
        VerdictTable.Show(c, Cluster.Verdicts(), micros => $"{micros / 1_000} ms of simulated time");

    private void Add(CommandContext c, LinkRule rule) => SetRules(_rules.Add(rule with
    {
        Id = $"l{_rules.Count + 1}",
        From = c.NodeOrNull("from") is { } sender ? new NodeId(sender) : null,
        To = c.NodeOrNull("to") is { } receiver ? new NodeId(receiver) : null,
        Message = c.TextOrNull("message"),
    }));

    private void SetRules(Seq<LinkRule> rules)
    {
        _rules = rules;
        Cluster.Run.Strike(new FaultAction.SetLinks(rules));
    }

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
        Cluster.RunUntil(() => isReached, Cluster.Run.Now + UsualLimit);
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
