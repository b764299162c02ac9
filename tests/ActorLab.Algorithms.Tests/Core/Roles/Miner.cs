#pragma warning disable IDE0005 // Two projects build this file, and one of them uses the namespace everywhere.
using ActorLab.Core;
#pragma warning restore IDE0005
using MemoryPack;

namespace ActorLab.Tests.Works;

[MemoryPackable]
[MemoryPackUnion(0, typeof(Mine))]
[MemoryPackUnion(1, typeof(Found))]
[MemoryPackUnion(2, typeof(Break))]
public abstract partial record MinerMessage
{
    /// <summary>From outside.</summary>
    [MemoryPackable]
    public sealed partial record Mine : MinerMessage;

    /// <summary>From outside: the role crashes.</summary>
    [MemoryPackable]
    public sealed partial record Break : MinerMessage;

    /// <summary>Somebody was faster.</summary>
    [MemoryPackable]
    public sealed partial record Found(long Nonce) : MinerMessage;
}

/// <summary>Looks for a number whose hash, with the miner's name, begins with so many zero bits.</summary>
/// <param name="Miner">Each looks for another number.</param>
/// <param name="Bits">How hard it is.</param>
/// <param name="Next">The number to try next.</param>
/// <param name="Nonce">What it found.</param>
[MemoryPackable]
public sealed partial record NonceSearch(NodeId Miner, int Bits, long Next = 0, long? Nonce = null) : IWork
{
    private const int Slice = 1_000;

    public bool IsDone => Nonce is not null;

    public IWork Continue()
    {
        for (var nonce = Next; nonce < Next + Slice; nonce++)
        {
            if (IsRight(Miner, Bits, nonce))
            {
                return this with { Nonce = nonce };
            }
        }

        return this with { Next = Next + Slice };
    }

    public static bool IsRight(NodeId miner, int bits, long nonce)
    {
        var hash = 14695981039346656037UL; // FNV-1a, then mixed: a hash for tests
        foreach (var one in $"{miner}/{nonce}")
        {
            hash = (hash ^ one) * 1099511628211UL;
        }

        hash = (hash ^ (hash >> 30)) * 0xBF58476D1CE4E5B9;
        return System.Numerics.BitOperations.LeadingZeroCount(hash ^ (hash >> 27)) >= bits;
    }
}

/// <param name="Search">What its host computes for it; null while it does not mine.</param>
/// <param name="Nonce">What it found, or heard of.</param>
/// <param name="By">Who found it.</param>
public sealed record MinerState(NonceSearch? Search, long? Nonce, NodeId? By) : IOnDisk<NoDisk>
{
    public NoDisk Disk => NoDisk.Instance;
}

/// <summary>Mines until it finds a number, or hears that somebody else was faster.</summary>
public sealed class Miner(Seq<Address> all, int bits)
    : IRole<MinerState, NoDisk, MinerMessage>, IWorks<MinerState, NonceSearch, MinerMessage>
{
    public NoDisk EmptyDisk => NoDisk.Instance;

    public MinerState Boot(NoDisk disk, Turn<MinerMessage> turn) => new(null, null, null);

    public MinerState Receive(MinerState state, Address sender, MinerMessage message, Turn<MinerMessage> turn)
    {
        switch (message)
        {
            case MinerMessage.Mine when state is { Search: null, By: null }:
                var search = new NonceSearch(turn.Self.Node, bits);
                turn.Start(search);
                return state with { Search = search };

            case MinerMessage.Found found when state.By is null:
                if (state.Search is not null)
                {
                    turn.Cancel(state.Search);
                }

                return new MinerState(null, found.Nonce, sender.Node);

            case MinerMessage.Break:
                throw new InvalidOperationException("it was told to break");

            default: // it mines already, or the race is over
                return state;
        }
    }

    public MinerState Finish(MinerState state, NonceSearch done, Turn<MinerMessage> turn)
    {
        Invariant.Require(state.Search is not null, "a search that was given up does not end");
        turn.Tell(all.Where(other => other != turn.Self), new MinerMessage.Found(done.Nonce!.Value));
        return new MinerState(null, done.Nonce, turn.Self.Node);
    }

    /// <summary>Some nodes, each with a miner who is asked once.</summary>
    public static Scenario Of(int miners, int bits)
    {
        Seq<Address> all = [.. Enumerable.Range(1, miners).Select(i => Address.Parse($"n{i}/miner"))];
        return new Scenario
        {
            Name = "mining",
            Placements = [.. all.Select(at => new Placement(at, RoleBinding.Of(new Miner(all, bits))))],
            Workload = [.. all.Select(at => new PlannedOperation(at, new MinerMessage.Mine()))],
            Properties =
            [
                new Property.Always("Proof", "Every number that a miner knows is right.", world => world.All<MinerState>().All(
                    miner => miner.State is not { Nonce: { } nonce, By: { } by } || NonceSearch.IsRight(by, bits, nonce))),
                new Property.Sometimes("Race", "Two find a number each.", world => world.All<MinerState>().Count(
                    miner => miner.State.By == miner.Address.Node) == 2),
            ],
            ValidEnd = world => world.All<MinerState>().All(miner => miner.State.Search is null),
        };
    }
}
