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
            .. LinkCommands.Shapes($"n1|{string.Join(",", _ids.Skip(1))}")
                .Select(shape => Acts(shape.Command, (nodes, c) => new Links(nodes, _ids).Cut(c, shape))),
            Acts(PartitionSyntax.Heal, (nodes, c) => new Links(nodes, _ids).Heal(c)),
            Reads(PartitionSyntax.Show, (nodes, c) => PartitionSyntax.ShowCuts(c, _ids, nodes.Run.Cuts)),
        ]),
        new("link", "Rules for messages.",
        [
            .. LinkSyntax.All.Select(syntax =>
                Acts(syntax.Command, (nodes, c) => new Links(nodes, _ids).AddRule(c, syntax, rule => RequirePossible(nodes, rule)))),
            Reads(LinkSyntax.Show, (nodes, c) => c.Table(LinkSyntax.Columns, nodes.Run.Rules.Select(LinkSyntax.RowOf))),
            Acts(LinkSyntax.Clear with { Example = "link clear" }, (nodes, c) => new Links(nodes, _ids).ClearRules(c)),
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

    private void RequirePossible(SimulatedNodes nodes, LinkRule rule)
    {
        RequireOwnScenario(rule.Scenario);
        if (rule is LinkRule.Reorder && nodes.Scenario.Network.FifoPerLink)
        {
            throw NeedsOrder(nodes.Scenario);
        }

        if (rule.Message is { } message && MessageNames.Of(nodes.Scenario) is var known && !known.Contains(message))
        {
            throw new BadInput(Suggest.Unknown("message type", message, known));
        }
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

    private sealed class Links(SimulatedNodes nodes, Set<NodeId> ids) : LinkCommands(ids)
    {
        protected override Set<Link> Cuts
        {
            get => nodes.Run.Cuts;
            set => nodes.Run.Strike(value.IsEmpty ? new FaultAction.Heal() : new FaultAction.Cut(value));
        }

        protected override Seq<LinkRule> Rules { get => nodes.Run.Rules; set => nodes.Run.Strike(new FaultAction.SetLinks(value)); }

        protected override int LastRule { get => nodes.LastRule; set => nodes.LastRule = value; }
    }
}
