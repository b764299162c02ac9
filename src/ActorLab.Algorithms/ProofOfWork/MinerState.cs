using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The valid blocks in the order of their arrival. The tree and the coins are rebuilt from them.</summary>
public sealed partial record MinerDisk(Seq<Block> Blocks) : IDeltaDisk<MinerDisk, MinerDisk>
{
    /// <summary>Whether it mines without being asked, as a user last set it; null if none has.</summary>
    internal bool? IsAuto { get; init; }

    public MinerDisk DeltaSince(MinerDisk earlier) => this with { Blocks = Blocks.Skip(earlier.Blocks.Count) };

    public MinerDisk Apply(MinerDisk delta) => delta with { Blocks = Blocks.AddRange(delta.Blocks) };
}

/// <summary>The tree of blocks, weighted by total work, and the unspent coins at its head.</summary>
public sealed record Chain(BlockTree<Block> Tree, Set<Coin> Coins)
{
    public Chain Add(Block block) => this with
    {
        Tree = Tree.Add(block.Header.Hash, block.Header.Previous, Tree[block.Header.Previous].Weight + Difficulty.WorkOf(block.Header.Bits), block),
    };

    public Set<Coin> CoinsAt(Hash block)
    {
        var (_, undone, applied) = Tree.RouteTo(block);
        var atFork = undone.Reverse().Aggregate(Coins, (coins, node) => node.Value.Undo(coins));
        return applied.Aggregate(atFork, (coins, node) => node.Value.Apply(coins));
    }

    public Chain SwitchTo(Hash block) => new(Tree.SwitchTo(block), CoinsAt(block));

    public long BalanceOf(string owner) => Coins.Where(coin => coin.Owner == owner).Sum(coin => coin.Amount);
}

/// <summary>Payments that wait for a block, in an order in which they are valid, and the coins that would be unspent after them.</summary>
public sealed record Mempool(Seq<Payment> Payments, Set<Coin> Coins)
{
    /// <summary>Limits new payments. Those that a reorganisation returns are always taken back.</summary>
    public const int Capacity = 200;

    public Mempool Add(Payment payment) => new(Payments.Add(payment), payment.Apply(Coins));
}

/// <summary>A switch to another branch.</summary>
/// <param name="Fork">The height of the last block that both have.</param>
/// <param name="Dropped">Blocks of the old branch.</param>
/// <param name="Adopted">Blocks of the new one.</param>
/// <param name="Returned">Payments that lost their confirmations and wait for a block again.</param>
/// <param name="Gone">Payments whose coins the new branch has spent otherwise, or never created.</param>
public sealed record Reorganisation(int Fork, int Dropped, int Adopted, Seq<Payment> Returned, Seq<Payment> Gone)
{
    public override string ToString() => $"reorganised after height {Fork}: dropped {Counted.Of(Dropped, "block")}, adopted {Adopted}";
}

/// <summary>A user who waits for this node to find a block.</summary>
public sealed record MiningOrder(long Operation, int Padding);

/// <summary>What a miner knows. Of its payments, only those in blocks survive a crash.</summary>
public sealed record MinerState(MinerDisk Disk, Chain Chain, Mempool Mempool, bool IsAuto) : IOnDisk<MinerDisk>
{
    public Seq<MiningOrder> Orders { get; init; }

    /// <summary>The last few, oldest first.</summary>
    public Seq<Reorganisation> Reorganisations { get; init; }

    public BlockTree<Block> Tree => Chain.Tree;

    public bool IsMining => IsAuto || !Orders.IsEmpty;
}
