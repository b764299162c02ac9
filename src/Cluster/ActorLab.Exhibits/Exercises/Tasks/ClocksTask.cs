using ActorLab.Core;

namespace ActorLab.Exercises;

/// <summary>Lamport, "Time, Clocks, and the Ordering of Events in a Distributed System", 1978: conditions C1 and C2.</summary>
internal sealed class ClocksTask() : ExerciseTask<ClocksTask.Facts>(
    "logical-clocks", "Number events so that a cause has a lower number than its effect.", [Role, Role, Role], new Facts(default, default))
{
    private const string C1 = "C1";
    private const string C2 = "C2";
    private const string Arrives = "a message arrives";

    private static readonly Coverage Event = Coverage.Turns("event", turn => turn.Input is Input.Deliver);

    private static readonly Coverage Receipt =
        Coverage.Turns("receipt", turn => turn.Input is Input.Deliver deliver && deliver.Sender != Address.Outside);

    public override Seq<Rule> Rules =>
    [
        new(C1, "Each event of a process has a higher time than the one before, also after a crash.", Event),
        new(C2, "The receipt of a message has a higher time than its sending.", Receipt),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1) with { Goals = [Arrives] },
        new Part.Checked("orders", "five messages among three nodes, in every order", 25,
            [To(1, 2), To(1, 3), To(2, 3), To(2, 1), To(3, 1)])
        {
            Timeouts = 1, Network = new(), Goals = [Arrives],
        },
        new Part.Checked("crash", "three messages; any node crashes and restarts", 25, [To(1, 2), To(1, 2), To(2, 1)])
        {
            Timeouts = 1, Network = new(), Faults = new(Crashes: 1), Goals = [Arrives],
        },
        new Part.Simulated("faults", "crashes; messages are lost, repeated and late", 20, "drop,duplicate,reorder,delay,crash=1s"),
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
        [WithNumber("notify", "Sends a message to the node with this number.", "to", 3, node => new Notify(At(node)))];

    public override Type StateAt(Address address) => typeof(ILogicalClock);

    public override object Next(IChoices dice, Address node, long number) => new Notify(OtherThan(node, dice));

    public override bool MayRefuse(object command, IEnumerable<object> open) => false;

    protected override Facts Judge(Facts facts, Move move)
    {
        var (turn, time) = (move.Turn, ((ILogicalClock)move.Turn.After).Time);
        if (facts.Times.TryGetValue(move.Node, out var before) && (turn.Input is Input.Deliver ? time <= before : time < before))
        {
            var cause = turn.Input is Input.Boot ? "a restart" : "its next event";
            move.Break(C1, $"the clock of {move.Node} was {before}, and after {cause} it is {time}");
        }

        if (turn.Input is Input.Deliver(var sender, var message)
            && facts.Sent.TryGetValue(KeyOf(sender, turn.Where, message), out var sent))
        {
            move.Reach(Arrives);
            if (time <= sent)
            {
                move.Break(C2, $"{sender.Node} sent the message at time {sent}, and {move.Node} received it at time {time}");
            }
        }

        // Equal messages cannot be told apart, so a receipt is only compared with the first sending.
        return new(facts.Times.Set(move.Node, time), turn.Effects.OfType<Effect.Send>()
            .Select(send => KeyOf(turn.Where, send.To, send.Message))
            .Aggregate(facts.Sent, (all, key) => all.ContainsKey(key) ? all : all.Set(key, time)));
    }

    private (int, object) To(int from, int to) => (from, new Notify(At(to)));

    private static string KeyOf(Address from, Address to, object message) => $"{from} {to} {Canonical.Text(message)}";

    internal sealed record Facts(Map<NodeId, long> Times, Map<string, long> Sent);
}
