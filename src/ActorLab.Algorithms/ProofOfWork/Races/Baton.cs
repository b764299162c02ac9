using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The only message of a race. It carries what the miners tell each other, so its holder knows when everybody has heard everything.</summary>
/// <param name="Race">The number of the user's operation.</param>
/// <param name="Attack">What was asked for.</param>
public sealed record Baton(long Race, Attack Attack)
{
    /// <summary>Tells it from an unfinished race that had the same number before the attacker's node restarted.</summary>
    public int Nonce { get; init; }

    /// <summary>What each node has yet to hear, in order.</summary>
    public Map<NodeId, Seq<ChainMessage>> Mail { get; init; }

    /// <summary>The nodes that hold a chain for this race.</summary>
    public Set<NodeId> Joined { get; init; }

    /// <summary>How often each node has passed it on. A copy that the network made is behind its receiver's <see cref="Lane.Passes"/>.</summary>
    public Map<NodeId, int> Passes { get; init; }

    /// <summary>Who was drawn to find the next block.</summary>
    public NodeId? Finder { get; init; }

    public int Mined { get; init; }

    /// <summary>Set once the race is over. The baton then visits each node a last time.</summary>
    public RaceResult? Result { get; init; }

    internal Baton Post(NodeId to, ChainMessage message, bool overtakes = false) =>
        this with { Mail = Mail.Set(to, overtakes ? [message, .. Mail.Find(to)] : [.. Mail.Find(to), message]) };
}

/// <summary>How a race ended.</summary>
/// <param name="Attack">What was asked for.</param>
/// <param name="Mined">Blocks on all branches.</param>
/// <param name="Outrun">The most confirmations at which the attacker held a longer branch.</param>
/// <param name="Height">Of an honest node's chain.</param>
/// <param name="Won">The attacker's blocks in that chain.</param>
/// <param name="IsReversed">Whether Bob's payment is missing from that node's chain and mempool.</param>
public sealed record RaceResult(Attack Attack, int Mined, int Outrun, int Height = 0, int Won = 0, bool IsReversed = false)
{
    public override string ToString() => Attack switch
    {
        DoubleSpend when IsReversed => $"bob's payment is gone: a secret branch of {Counted.Of(Won, "block")} replaced its {Counted.Of(Outrun, "confirmation")}",
        DoubleSpend => $"bob keeps his payment: the attacker gave up with {Counted.Of(Mined - Height, "block")} against {Height}",
        _ => $"with {Attack.Share} % of the power the pool owns {Won} of the chain's {Height} blocks; {Mined - Height} more went stale",
    };
}

/// <summary>One node's part in one race.</summary>
public sealed record Lane(MinerState Miner, Secret Secret)
{
    /// <summary>See <see cref="Baton.Nonce"/>.</summary>
    public int Nonce { get; init; }

    /// <summary>How often this node has passed the baton on.</summary>
    public int Passes { get; init; }
}

/// <summary>The races under way, and on the attacker's node the last result.</summary>
public sealed record RacerState(Map<long, Lane> Races, RaceResult? Last) : IInMemory;
