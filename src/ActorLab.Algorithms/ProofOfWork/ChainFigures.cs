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
        Figures = run => Draw(run, Rule),
        Label = message => message switch
        {
            ChainMessage.NewPayments(var payments) => InWords(payments),
            ChainMessage.NewBlocks([var block]) => $"block {block.Height} by {block.Coinbase.Miner}",
            ChainMessage.NewBlocks(var blocks) => Counted.Of(blocks.Count, "block"),
            ChainMessage.GetBlocks => "any new blocks?",
            _ => null,
        },
    };

    /// <summary>A run of one block has no tree to show, so its cards take the whole stage.</summary>
    public static Illustration OfOneBlock { get; } = Illustration with { Layout = StageLayout.Rows };

    /// <summary>For mutants, which may not follow the rule that the figure states.</summary>
    public static Scenario WithoutRule(Scenario scenario) =>
        scenario with { Illustration = scenario.Illustration with { Figures = run => Draw(run, "") } };

    private static Figure[] Draw(RunSoFar run, string rule) => [BlockFigure.Of<MinerState, Block>(run, rule, state => state.Tree, BoxOf)];

    private static Box BoxOf(MinerState state, TreeNode<Block> block)
    {
        var payments = block.Value.Payments.IsEmpty ? "" : $"\n{Counted.Of(block.Value.Payments.Count, "payment")}";
        return new Box($"#{block.Height} mined\nby {block.Value.Coinbase.Miner}{payments}", Ink.Blue);
    }

    private static ActorCard? CardOf(object state) => state switch
    {
        MinerState { Tree.Head: var head } miner => new(
            ("head", Cards.OrNothing(head.Height == 0 ? null : $"{head.Hash.Hex[..2]}..{head.Hash}")),
            ("mempool", Cards.OrNothing(InWords(miner.Mempool.Payments))),
            ("ledger", Cards.List(ChainRules.Users.Select(user => $"{user} {miner.Chain.BalanceOf(user)}")))),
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
