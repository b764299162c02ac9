using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>A reliable FIFO channel over one that loses, repeats and reorders: Bartlett, Scantlebury and Wilkinson, 1969.</summary>
internal sealed class DeliveryTask() : ExerciseTask<DeliveryTask.Facts>(
    "reliable-delivery", "Get values from n1 to n2, once each and in order.", ["sender", "receiver"], new Facts([], 0))
{
    private const string InOrder = "Once And In Order";
    private const string Confirmed = "Answered Means Delivered";

    /// <summary>Two are equal, so that telling repeats by their value is not enough.</summary>
    private static readonly Seq<(int, object)> Three = [(1, new Send(7)), (1, new Send(8)), (1, new Send(8))];

    public override Seq<int> Users => [1];

    public override Seq<Rule> Rules =>
    [
        new(InOrder, "n2 delivers the values that n1 was given, once each and in their order.", RuleEvidence.Delivery),
        new(Confirmed, "n1 answers only after n2 has delivered the value.", RuleEvidence.Answer),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1),
        new Part.Checked("disorder", "three values; messages overtake each other and arrive twice", 25, Three)
        {
            Network = new(OneCopy: true), Faults = new(Duplicates: 1), Timeouts = 1,
            Further = [new Part.Checked("echoes", "old messages return", Three) { Timeouts = 1, Network = Part.Checked.Echoing }],
        },
        new Part.Checked("losses", "two values; any two messages are lost", 25, Three.Take(2))
        {
            Network = new(OneCopy: true), Faults = new(Drops: 2), MustFinish = true,
        },
        new Part.Simulated(
            "faults", "messages are lost, repeated and late; partitions", 20, "drop=0.2,duplicate=0.2,reorder,delay,partition")
        {
            Further = [Late(500)],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [WithNumber("send", "Gets a value to n2.", "value", 999, value => new Send(value))];

    public override Type? StateAt(Address address) => address == At(2) ? typeof(IInbox) : null;

    public override object Next(IChoices dice, Address node, long number) => new Send(1 + dice.Next(3));

    public override bool MayRefuse(object command, IEnumerable<object> open) => false;

    protected override Facts Judge(Facts facts, Move move)
    {
        if (move.Asked is (var number, Send(var value)))
        {
            facts = facts with { Sent = facts.Sent.Add((number, value)) };
        }

        if (move.Turn.Where == At(2) && move.Turn.After is IInbox { Delivered: var delivered })
        {
            var sent = facts.Sent.Select(one => one.Value);
            if (delivered.Count < facts.Delivered || !delivered.SequenceEqual(sent.Take(delivered.Count)))
            {
                move.Break(InOrder, $"n2 has delivered {delivered}, but n1 was given {sent.ToSeq()}");
            }

            facts = facts with { Delivered = delivered.Count };
        }

        foreach (var early in move.Answers.Where(answer => facts.Sent.Skip(facts.Delivered).Any(one => one.Number == answer.Number)))
        {
            move.Break(Confirmed, $"n1 answered {Canonical.Text(early.Command)}, which n2 has not delivered");
        }

        return facts;
    }

    internal sealed record Facts(Seq<(long Number, int Value)> Sent, int Delivered);
}
