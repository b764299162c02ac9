using ActorLab.Core;
using static ActorLab.Exercises.CoinCommand;

namespace ActorLab.Exercises;

/// <summary>Chandy and Lamport, "Distributed Snapshots: Determining Global States of Distributed Systems", 1985.</summary>
internal sealed class SnapshotTask() : ExerciseTask<SnapshotTask.Facts>(
    "snapshot", "Record where three coins are, while they move.", [Role, Role, Role], new Facts(default, null))
{
    private const string Once = "Every Coin Once";
    private const string Real = "Recorded Means Seen";
    private const string Moves = "Coins Move As Told";
    private const string Arrives = "a coin arrives";
    private const string Taken = "a snapshot is taken";
    private const string Caught = "a snapshot finds a coin in transit";
    private const string InTransit = "in transit";

    private static readonly Set<int> Coins = [1, 2, 3];
    private static readonly (int, object) Snapshot = (1, new TakeSnapshot());

    private static readonly Coverage Recording = RuleEvidence.AnswerWith("snapshot", reply => reply is GlobalState);

    public override bool HasReliableLinks => true;

    public override bool IsFifo => true;

    public override Seq<Rule> Rules =>
    [
        new(Once, "A snapshot has every coin exactly once.", Recording),
        new(Real, "A snapshot has each coin in a place where it really was while the snapshot was taken.", Recording),
        new(Moves, "Node k starts with coin k. A coin leaves a purse exactly when Give is served, and is never in two.",
            RuleEvidence.Change<IPurse>("move of a coin", (was, now) => now.Coins != was.Coins)),
    ];

    public override Seq<Part> Parts =>
    [
        Calm(1) with { Goals = [Arrives, Taken] },
        new Part.Checked("moving", "one snapshot while three coins move", 25, [Snapshot, To(2, 1), To(3, 2), To(2, 3)])
        {
            Network = new(FifoPerLink: true), Timeouts = 1, MustFinish = true, Goals = [Arrives, Caught],
        },
        new Part.Checked("twice", "two snapshots in a row", 25, [Snapshot, To(1, 2), Snapshot, To(2, 1)])
        {
            Network = new(FifoPerLink: true), Timeouts = 1, MustFinish = true, Goals = [Arrives, Caught],
        },
        new Part.Simulated("faults", "messages are late; nodes pause", 20, "delay=100ms,pause=1s,slow=1s")
        {
            Goals = [Caught], Further = [Late(300, "delay=1s")],
        },
        new Part.OnProcesses(),
    ];

    public override Seq<OperationKind> Operations =>
    [
        WithNumber("give", "Sends a coin to the node with this number.", "to", 3, node => new Give(At(node))),
        new("take", "Takes a snapshot; ask n1.", [], Role, _ => new TakeSnapshot()) { NamesNode = true },
    ];

    public override Type StateAt(Address address) => typeof(IPurse);

    public override object Next(IChoices dice, Address node, long number) =>
        node == At(1) && number % 2 == 0 ? new TakeSnapshot() : new Give(OtherThan(node, dice));

    public override bool MayRefuse(object command, IEnumerable<object> open) => command is TakeSnapshot && open.Any();

    protected override Facts Judge(Facts facts, Move move)
    {
        var purses = facts.Purses.Set(move.Node, ((IPurse)move.Turn.After).Coins);
        JudgePurse(facts.Purses, purses, move);
        var places = Coins.Select(coin =>
            (coin, purses.Where(purse => purse.Value.Contains(coin)).Select(purse => $"at {purse.Key}").FirstOrDefault(InTransit)));
        var seen = move.Asked is (_, TakeSnapshot) && facts.Seen is null ? places.ToSet() : facts.Seen?.Union(places);
        foreach (var snapshot in move.RepliesTo<TakeSnapshot, GlobalState>())
        {
            JudgeSnapshot(snapshot, seen ?? [], move);
            seen = null;
        }

        return new(purses, seen);
    }

    private void JudgePurse(Map<NodeId, Set<int>> before, Map<NodeId, Set<int>> after, Move move)
    {
        var (was, now) = (before.FindOr(move.Node, [Nodes.TakeWhile(node => node != move.Turn.Where).Count() + 1]), after[move.Node]);
        var (left, came) = (was.Except(now), now.Except(was));
        var isReceipt = move.Turn.Input is Input.Deliver deliver && deliver.Sender != Address.Outside;
        if (left.Count != (move.Asked is (_, Give) && !was.IsEmpty ? 1 : 0) || !came.IsSubsetOf(isReceipt ? Coins : []))
        {
            move.Break(Moves, $"the purse of {move.Node} held {was}, and now it holds {now}");
        }
        else if (before.FirstOrDefault(other => !other.Value.Intersect(came).IsEmpty) is { Value.IsEmpty: false } twin)
        {
            move.Break(Moves, $"{move.Node} holds {now}, and {twin.Key} holds {twin.Value}");
        }
        else if (!came.IsEmpty)
        {
            move.Reach(Arrives);
        }
    }

    private static void JudgeSnapshot(GlobalState snapshot, Set<(int Coin, string Place)> seen, Move move)
    {
        var recorded = snapshot.Purses.SelectMany(purse => purse.Value.Select(coin => (Coin: coin, Place: $"at {purse.Key.Node}")))
            .Concat(snapshot.InTransit.Select(coin => (Coin: coin, Place: InTransit))).ToList();
        foreach (var coin in Coins)
        {
            if (recorded.Where(one => one.Coin == coin).Select(one => one.Place).ToList() is { Count: not 1 } places)
            {
                move.Break(Once, $"the snapshot has coin {coin} {(places.Count == 0 ? "nowhere" : string.Join(" and ", places))}");
                return;
            }
        }

        foreach (var (coin, place) in recorded.Where(one => !seen.Contains(one)))
        {
            move.Break(Real, $"the snapshot has coin {coin} {place}, which it never was while that snapshot was taken");
        }

        move.Reach(Taken);
        if (!snapshot.InTransit.IsEmpty)
        {
            move.Reach(Caught);
        }
    }

    private (int, object) To(int from, int to) => (from, new Give(At(to)));

    /// <param name="Purses">The coins of each node now.</param>
    /// <param name="Seen">Where the coins have been since the open snapshot began; null if none is open.</param>
    internal sealed record Facts(Map<NodeId, Set<int>> Purses, Set<(int Coin, string Place)>? Seen);
}
