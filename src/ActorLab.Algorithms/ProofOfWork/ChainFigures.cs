using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The tree of blocks, with their miners and payments.</summary>
internal static class ChainFigures
{
    private const string Rule = "Miners that have not heard of each other's blocks build rival branches, and each follows the one with "
        + "the most work that it knows.";

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = run => [BlockFigure.Of<MinerState, Block>(run, Rule, state => state.Tree, BoxOf)],
    };

    private static Box BoxOf(MinerState state, TreeNode<Block> block)
    {
        var payments = block.Value.Payments.IsEmpty ? "" : $"\n{Counted.Of(block.Value.Payments.Count, "payment")}";
        return new Box($"#{block.Height} mined\nby {block.Value.Coinbase.Miner}{payments}", Ink.Blue);
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        MinerState miner => new(("head", $"{miner.Tree.Head.Hash}"[^6..]), ("mempool", $"{miner.Mempool.Payments.Count}")),
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        MinerState miner =>
        [
            $"follows a chain of height {miner.Tree.Head.Height}",
            $"has {Counted.Of(miner.Mempool.Payments.Count, "payment")} in its mempool",
        ],
        _ => [],
    };
}
