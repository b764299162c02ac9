using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Birman, Schiper and Stephenson, "Lightweight Causal and Atomic Group Multicast", 1991: CBCAST.</summary>
internal sealed class BroadcastTask() : ExerciseTask<BroadcastTask.Facts>(
    "causal-broadcast", "Get each value to all nodes, never before one that it depends on.", [Role, Role, Role],
    new Facts(default, default, default))
{
    private const string Once = "Exactly Once";
    private const string Causal = "Causal Order";

    private static readonly Coverage LaterDelivery =
        RuleEvidence.Change<IInbox>("second delivery", (was, now) => now.Delivered.Count > Math.Max(1, was.Delivered.Count));

    public override bool HasReliableLinks => true;

    public override Seq<Rule> Rules =>
    [
        new(Once, "A node delivers only values that were broadcast, each once, and takes none back.", RuleEvidence.Delivery),
        new(Causal, "A value is delivered after all that its sender had broadcast or delivered before.", LaterDelivery),
    ];

    public override Func<object, string?> Owed => facts => ((Facts)facts).Missing
        .SelectMany(node => node.Value.Select(value => $"{node.Key} never delivers {value}")).FirstOrDefault();

    public override Seq<Part> Parts =>
    [
        Calm(1),
        InEveryOrder("one-sender", "n1 broadcasts three values", 20, 1, 1, 1),
        InEveryOrder("replies", "each node broadcasts, perhaps in reply to another", 30, 1, 2, 3) with
        {
            Further = [InEveryOrder("dialogue", "n1 broadcasts twice, and n2 once", 0, 1, 2, 1)],
        },
        new Part.Simulated("faults", "messages are late and overtake each other; nodes pause", 20, "reorder,delay=100ms,pause=1s,slow=1s")
        {
            Runs = 10, Further = [Late(50, "reorder=1,delay=1s") with { Size = 4 }],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [WithNumber("broadcast", "Gets a value to all nodes.", "value", 999, value => new Broadcast(value))];

    public override Type StateAt(Address address) => typeof(IInbox);

    /// <summary>No two values are equal, so the judge can tell them apart.</summary>
    public override object Next(IChoices dice, Address node, long number) =>
        new Broadcast((int)(number * 10) + Nodes.TakeWhile(other => other != node).Count() + 1);

    public override bool MayRefuse(object command, IEnumerable<object> open) => false;

    protected override Facts Judge(Facts facts, Move move)
    {
        if (move.Asked is (_, Broadcast(var sent)))
        {
            facts = new Facts(
                Nodes.ToMap(at => at.Node, at => facts.Missing.Find(at.Node).Add(sent)),
                facts.Causes.Set(sent, facts.Recent.Find(move.Node)),
                facts.Recent.Set(move.Node, [sent]));
        }

        var (before, after) = ((move.Turn.Before as IInbox)?.Delivered ?? [], ((IInbox)move.Turn.After).Delivered);
        if (after.Take(before.Count) != before)
        {
            move.Break(Once, $"{move.Node} had delivered {before}, and now it has delivered {after}");
        }

        foreach (var value in after.Skip(before.Count))
        {
            var missing = facts.Missing.Find(move.Node);
            if (!missing.Contains(value))
            {
                var why = facts.Causes.ContainsKey(value) ? " twice" : ", which nobody broadcast";
                move.Break(Once, $"{move.Node} delivered {value}{why}");
            }

            foreach (var cause in facts.Causes.Find(value).Where(missing.Contains))
            {
                move.Break(Causal, $"{move.Node} delivered {value} before {cause}, which the sender of {value} already knew");
            }

            facts = facts with
            {
                Missing = facts.Missing.Set(move.Node, missing.Remove(value)),
                Recent = facts.Recent.Set(move.Node, facts.Recent.Find(move.Node).Add(value)),
            };
        }

        return facts;
    }

    private static Part.Checked InEveryOrder(string name, string summary, int points, params int[] senders) =>
        new(name, summary, points, [.. senders.Select((node, i) => (node, new Broadcast(i + 1)))]) { Network = new(), MustFinish = true };

    /// <param name="Missing">By node, the values that were broadcast and that it has not delivered.</param>
    /// <param name="Causes">By value, its direct causes. Their own causes were checked when they were delivered.</param>
    /// <param name="Recent">By node, its last broadcast and what it has delivered since.</param>
    internal sealed record Facts(Map<NodeId, Set<int>> Missing, Map<int, Set<int>> Causes, Map<NodeId, Set<int>> Recent);
}
