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

    private NodeFaultCommands OnNodes => new(() => _asked.Faults);

    private NetworkFaultCommands OnLinks => new(() => _asked.Faults, Admit, () => _asked.LastRule + 1);

    private List<Palette> FaultPalettes() =>
    [
        new("node", FaultSyntax.NodeSummary,
            [.. OnNodes.Common, OnNodes.Start, OnNodes.GracefulRestart, AtOnce(FaultSyntax.List, ListNodes)]),
        new("partition", PartitionSyntax.Summary,
        [
            .. OnLinks.Partitions($"n1|{string.Join(",", _ids.Skip(1))}"),
            OnLinks.Heal,
            AtOnce(PartitionSyntax.Show, (nodes, c) => PartitionSyntax.ShowCuts(c, _ids, nodes.Run.Cuts)),
        ]),
        new("link", "Rules for messages.",
        [
            .. LinkSyntax.All.Select(OnLinks.Adding),
            AtOnce(LinkSyntax.Show, (nodes, c) => c.Table(LinkSyntax.Columns, nodes.Run.Rules.Select(LinkSyntax.RowOf))),
            OnLinks.Clear with { Example = "link clear" },
        ]),
        new("clocks", "Set the nodes' clocks wrong.", new ClockFaultCommands(() => _asked.Faults).All),
        new("live", "The verdict.", [Reports(FaultSyntax.Verdict with { Example = $"live verdict {Form.Name}" }, ShowVerdict)]),
        Commands.TimePalette(
        [
            AtOnce(TimeSyntax.Pause with { OnlyReads = true }, (_, _) => { }), // the page has the clock
            .. Commands.OnMessages().Append(TimeSyntax.Hold)
                .Select(command => AtOnce(command, (nodes, c) => ActOnMessage(nodes, c.Integer("message"), command.Name))),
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

    private LinkRule Admit(LinkRule rule)
    {
        var nodes = _asked;
        RequireOwnScenario(rule.Scenario);
        if (rule is LinkRule.Reorder && nodes.Scenario.Network.FifoPerLink)
        {
            throw NeedsOrder(nodes.Scenario);
        }

        if (rule.Message is { } message && MessageNames.Of(nodes.Scenario) is var known && !known.Contains(message))
        {
            throw new BadInput(Suggest.Unknown("message type", message, known));
        }

        return rule with { Id = $"l{++nodes.LastRule}", Scenario = null };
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
