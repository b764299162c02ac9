using ActorLab.Algorithms.Meetings;
using ActorLab.Core;
using static ActorLab.Algorithms.SharedCoin.CoinMessage;

namespace ActorLab.Algorithms.SharedCoin;

/// <summary>What a process waits for in a toss.</summary>
public enum TossStep
{
    Begin,
    Coins,
    Sets,
    Done,
}

/// <summary>One process's part in one toss.</summary>
/// <param name="Step">What it waits for.</param>
/// <param name="Coins">The local coins that have reached it directly, until it has sent its set.</param>
/// <param name="Senders">Whose sets it has, until it is done.</param>
/// <param name="Seen">All coins in those sets.</param>
public sealed record Toss(TossStep Step, Map<NodeId, int> Coins, Set<NodeId> Senders, Map<NodeId, int> Seen)
{
    public static Toss None { get; } = new(TossStep.Begin, default, default, default);

    /// <summary>The side that the shared coin shows this process; null before it is done.</summary>
    public int? Side { get; init; }
}

/// <summary>
/// The shared coin, for n > 3t processes of which t may crash. If no local coin is 0, all get 1. And at least t + 1 local coins reach
/// every process, so if one of those is 0, all get 0. Neither becomes unlikely as n grows.
/// </summary>
/// <param name="nodes">All n of them.</param>
/// <param name="t">How many may crash.</param>
public class Coin(Set<NodeId> nodes, int t)
{
    public Set<NodeId> Nodes => nodes;

    public int T => t;

    protected virtual int SetsNeeded => nodes.Count - t;

    public IEnumerable<Address> Others(Address self) => nodes.Remove(self.Node).Select(MeetingForm.MemberAt);

    public Toss Begin(Toss toss, int round, Turn<CoinMessage> turn)
    {
        var local = turn.Choose([0, 1], [1, nodes.Count - 1]);
        turn.Tell(Others(turn.Self), new MyCoin(round, local));
        return Advance(toss with { Step = TossStep.Coins, Coins = toss.Coins.Set(turn.Self.Node, local) }, round, turn);
    }

    public Toss Receive(Toss toss, NodeId sender, CoinMessage message, Turn<CoinMessage> turn) => message switch
    {
        MyCoin(var round, var value) when toss.Step <= TossStep.Coins =>
            Advance(toss with { Coins = toss.Coins.Set(sender, value) }, round, turn),
        MySet(var round, var coins) when toss.Step <= TossStep.Sets => Advance(WithSet(toss, sender, coins), round, turn),
        _ => toss, // It has enough of those.
    };

    protected virtual int SideOf(Map<NodeId, int> seen) => seen.Values.Contains(0) ? 0 : 1;

    private static Toss WithSet(Toss toss, NodeId sender, Map<NodeId, int> coins) =>
        toss with { Senders = toss.Senders.Add(sender), Seen = toss.Seen.SetAll(coins) };

    private Toss Advance(Toss toss, int round, Turn<CoinMessage> turn)
    {
        if (toss.Step == TossStep.Coins && toss.Coins.Count >= nodes.Count - t)
        {
            turn.Tell(Others(turn.Self), new MySet(round, toss.Coins));
            toss = WithSet(toss, turn.Self.Node, toss.Coins) with { Step = TossStep.Sets, Coins = default };
        }

        if (toss.Step == TossStep.Sets && toss.Senders.Count >= SetsNeeded)
        {
            toss = toss with { Step = TossStep.Done, Senders = default, Side = SideOf(toss.Seen) };
            turn.Note($"the shared coin shows {toss.Side}");
        }

        return toss;
    }
}
