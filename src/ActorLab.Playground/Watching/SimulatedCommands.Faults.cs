using ActorLab.Simulation;

namespace ActorLab.Playground;

// The commands that disturb nodes, links and single messages.
internal sealed partial class SimulatedCommands
{
    private static readonly string[] WithinNode = [];
    private static readonly string[] InOrder = ["deliver", "drop", "duplicate"];
    private static readonly string[] InAnyOrder = ["deliver", "drop", "duplicate", "hold"];

    /// <summary>The commands of <c>time</c> that apply to a message.</summary>
    public static IReadOnlyList<string> For(Scenario scenario, Envelope envelope) =>
        envelope.From.Node == envelope.To.Node ? WithinNode : scenario.Network.FifoPerLink ? InOrder : InAnyOrder;

    private List<Palette> FaultPalettes() =>
    [
        new("node", FaultSyntax.NodeSummary,
        [
            OnNodes(FaultSyntax.Kill, name => AnswerText.Killed(name, process: null), node => [new FaultAction.Crash(node)]),
            OnNodes(FaultSyntax.Start, _ => " is up", node => [new FaultAction.Restart(node)]),
            OnNodes(FaultSyntax.GracefulRestart, _ => " is up", node => [new FaultAction.Crash(node), new FaultAction.Restart(node)]),
            OnNodes(FaultSyntax.Pause, AnswerText.Paused, node => [new FaultAction.Pause(node)]),
            OnNodes(FaultSyntax.Resume, _ => AnswerText.Resumed, node => [new FaultAction.Resume(node)]),
            Reads(FaultSyntax.List, ListNodes),
        ]),
        new("partition", PartitionSyntax.Summary,
        [
            .. PartitionSyntax.Fixed($"n1|{string.Join(",", _ids.Skip(1))}").Select(OnCuts),
            OnCuts(PartitionSyntax.Random(() => 1)), // a link to the run must cut the same links
            Acts(PartitionSyntax.Heal, Heal),
            Reads(PartitionSyntax.Show, (nodes, c) => PartitionSyntax.ShowCuts(c, _ids, nodes.Run.Cuts)),
        ]),
        new("link", "Rules for messages.",
        [
            .. LinkSyntax.All.Select(syntax => Acts(syntax.Command, (nodes, c) => AddRule(nodes, c, syntax))),
            Reads(LinkSyntax.Show, (nodes, c) => c.Table(LinkSyntax.Columns, nodes.Run.Rules.Select(LinkSyntax.RowOf))),
            Acts(LinkSyntax.Clear with { Example = "link clear" }, ClearRules),
        ]),
        ClockPalette(),
        new("live", "The verdict.", [Reports(FaultSyntax.Verdict with { Example = $"live verdict {Form.Name}" }, ShowVerdict)]),
        Commands.TimePalette(
        [
            Reads(TimeSyntax.Pause, (_, _) => { }), // the page has the clock
            .. Commands.OnMessages().Append(TimeSyntax.Hold)
                .Select(command => Acts(command, (nodes, c) => ActOnMessage(nodes, c.Integer("message"), command.Name))),
        ]),
    ];

    private static void ListNodes(SimulatedNodes nodes, CommandContext c) => c.Table(
        ["node", "process"], nodes.Run.Places.Nodes.Select(Cell[] (node) => [Cell.Strong(node.Id.Name), SimulatedNodes.LifeOf(node)]));

    private void ShowVerdict(SimulatedNodes nodes, CommandContext c)
    {
        RequireOwnScenario(c.Text("scenario"));
        VerdictTable.Show(c, nodes.Verdicts(), micros => $"{micros / 1_000} ms of simulated time");
    }

    private void RequireOwnScenario(string? scenario)
    {
        if (scenario is not null && scenario != Form.Name)
        {
            throw new BadInput(Suggest.Unknown("scenario", scenario, [Form.Name]));
        }
    }

    private Command OnNodes(Command command, Func<string, string> said, Func<NodeId, FaultAction[]> faults) => Acts(command, (nodes, c) =>
    {
        foreach (var name in c.Nodes("nodes"))
        {
            var node = nodes.Run.Places.NodeAt(new NodeId(name));
            var wasUp = node.IsUp;
            Array.ForEach(faults(node.Id), nodes.Run.Strike);
            c.Line(Cell.Strong(name), wasUp || node.IsUp ? said(name) : " is down");
        }
    });

    private Command OnCuts(PartitionSyntax shape) => Acts(shape.Command, (nodes, c) =>
    {
        var (what, cuts) = shape.Read(c, _ids);
        SetCuts(nodes, c, what, c.Flag("add") ? nodes.Run.Cuts.Union(cuts) : cuts);
    });

    private void Heal(SimulatedNodes nodes, CommandContext c)
    {
        var links = c.TextOrNull("links");
        SetCuts(nodes, c, $"heal {links}", links is null ? [] : nodes.Run.Cuts.Except(LinkText.Links(links, _ids)));
    }

    private void SetCuts(SimulatedNodes nodes, CommandContext c, string what, Set<Link> cuts)
    {
        nodes.Run.Strike(cuts.IsEmpty ? new FaultAction.Heal() : new FaultAction.Cut(cuts));
        c.Say(PartitionSyntax.Changed(what, cuts.Count, _ids.Count * (_ids.Count - 1), isConfirmed: true));
    }

    private void AddRule(SimulatedNodes nodes, CommandContext c, LinkSyntax syntax)
    {
        // The seed is not random, so that a link to the run affects the same messages.
        var rule = syntax.Read(c, defaultSeed: nodes.LastRule + 1);
        RequireOwnScenario(rule.Scenario);
        if (rule is LinkRule.Reorder && nodes.Scenario.Network.FifoPerLink)
        {
            throw NeedsOrder(nodes.Scenario);
        }

        if (rule.Message is { } message && MessageNames.Of(nodes.Scenario) is var known && !known.Contains(message))
        {
            throw new BadInput(Suggest.Unknown("message type", message, known));
        }

        if (nodes.Run.Rules.Count >= LinkRule.MostRules)
        {
            throw new CommandFailed(LinkSyntax.TooMany);
        }

        rule = rule with { Id = $"l{++nodes.LastRule}", Scenario = null };
        nodes.Run.Strike(new FaultAction.SetLinks(nodes.Run.Rules.Add(rule)));
        c.Line(LinkSyntax.Added(rule));
    }

    private static void ClearRules(SimulatedNodes nodes, CommandContext c)
    {
        var before = nodes.Run.Rules;
        var id = LinkSyntax.IdToClear(c, before);
        nodes.Run.Strike(new FaultAction.SetLinks([.. before.Where(rule => id is not null && rule.Id != id)]));
        c.Say(Cell.Good(LinkSyntax.Cleared([.. before.Select(rule => rule.Id)], id, nodes.Run.Rules.Count)));
    }

    private static BadInput NeedsOrder(Scenario scenario) =>
        new($"{scenario.Name} needs links that keep order, so no message may overtake another.");

    private static void ActOnMessage(SimulatedNodes nodes, long number, string command)
    {
        var run = nodes.Run;
        var underWay = run.MessagesUnderWay().ConvertAll(message => message.Envelope);
        var envelope = underWay.Find(one => one.Number == number) ?? throw new BadInput($"No message {number} is under way.");
        if (For(nodes.Scenario, envelope).Count == 0)
        {
            throw new BadInput($"Message {number} stays within its node, where nothing is lost, repeated or delayed.");
        }

        var first = underWay.Find(one => one.From == envelope.From && one.To == envelope.To)!;
        if (nodes.Scenario.Network.FifoPerLink && (command == "hold" || (command == "deliver" && first.Number != number)))
        {
            throw NeedsOrder(nodes.Scenario);
        }

        Action<Envelope> act = command switch { "deliver" => run.DeliverNow, "drop" => run.Lose, "hold" => run.Hold, _ => run.Repeat };
        act(envelope);
    }
}
