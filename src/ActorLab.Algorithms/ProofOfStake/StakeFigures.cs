using ActorLab.Algorithms.Blocks;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Casper;

/// <summary>The tree of blocks, with the checkpoints that are justified and the blocks that are final.</summary>
internal static class StakeFigures
{
    private const string Rule = "Votes of two thirds of the stake justify a checkpoint. It is final once the next is justified from it.";

    public static Illustration Illustration { get; } = new()
    {
        Figures = run => [BlockFigure.Of<ValidatorState, AppliedBlock>(run, Rule, state => state.Tree, BoxOf)],
    };

    private static Box BoxOf(ValidatorState state, TreeNode<AppliedBlock> block)
    {
        var isCheckpoint = block.Value.Registry.Target.Hash == block.Hash;
        var name = $"#{block.Height} by {block.Value.Block.Proposer}{(isCheckpoint ? "\ncheckpoint" : "")}";
        if (state.Tree.Follows(block.Hash) && block.Height <= state.Tree[state.Finalized.Hash].Height)
        {
            return new Box($"{name}\nfinal", Ink.Purple);
        }

        return block.Hash == state.Registry.Justified.Hash || block.Hash == state.Registry.Source.Hash
            ? new Box($"{name}\njustified", Ink.Blue)
            : name;
    }
}
