using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The tree of blocks, with their miners and payments.</summary>
internal static class ChainFigures
{
    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Rows,
        Figures = run => [BlockFigure.Of<MinerState, Block>(run, BranchRule.Text, state => state.Tree, BoxOf)],
        Label = message => message switch
        {
            ChainMessage.NewPayments(var payments) => InWords(payments),
            ChainMessage.NewBlocks([var block]) => $"block {block.Height} by {block.Coinbase.Miner}",
            ChainMessage.NewBlocks(var blocks) => Counted.Of(blocks.Count, "block"),
            ChainMessage.GetBlocks => "any new blocks?",
            _ => null,
        },
    };

    private static Box BoxOf(MinerState state, TreeNode<Block> block)
    {
        var payments = block.Value.Payments.IsEmpty ? "" : $"\n{Counted.Of(block.Value.Payments.Count, "payment")}";
        return new Box($"#{block.Height} mined\nby {block.Value.Coinbase.Miner}{payments}", InkOf(block.Value));
    }

    /// <summary>A block has the colour of its miner, and a miner that of its newest block, so a fork shows as two colours.</summary>
    private static Ink InkOf(Block block) => Cards.InkOf($"{block.Coinbase.Miner}");

    private static ActorCard? CardOf(object state) => state switch
    {
        MinerState { Tree.Head: var head } miner => new(
            ("head", Cards.OrNothing(head.Height == 0 ? null : $"{head.Hash.Hex[..2]}..{head.Hash}")),
            ("mempool", Cards.OrNothing(InWords(miner.Mempool.Payments))),
            ("ledger", Cards.List(ChainRules.Users.Select(user => $"{user} {miner.Chain.BalanceOf(user)}"))))
        {
            Face = head.Height == 0 ? "genesis" : new Box($"#{head.Height}", InkOf(head.Value)),
            Row = Forks.RowName,
        },
        _ => null,
    };

    private static string? InWords(Seq<Payment> payments) => payments switch
    {
        [] => null,
        [var only] => $"{only.From} pays {only.To} {only.Amount}",
        _ => Counted.Of(payments.Count, "payment"),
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
