using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Casper;

/// <summary>The tree of blocks, with the votes for its checkpoints, those that are justified, and the blocks that are final.</summary>
internal static class StakeFigures
{
    private const string Rule = "Votes of two thirds of the stake justify a checkpoint. When the next is justified from it, "
        + "it is final, as are the blocks before it: a node never undoes them.";

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Layout = StageLayout.Rows,
        Groups = Stakes,
        Figures = run => [BlockFigure.Of<ValidatorState, AppliedBlock>(run, Rule + Minority(run), state => state.Tree, BoxOf)],
    };

    /// <summary>Who votes with how much stake, who is silent and who is slashed, as the heaviest branch has it.</summary>
    private static IEnumerable<ActorGroup> Stakes(RunSoFar run)
    {
        var validators = run.All<ValidatorState>();
        if (validators.Select(one => one.State).MaxBy(state => state.Tree.Head.Weight) is not { Registry: var registry })
        {
            yield break;
        }

        var staked = validators.Where(one => registry.StakeOf([one.Node], registry.Dynasty) > 0).ToList();
        var voters = staked.Where(one => one.State.Disk.Conduct != Conduct.Abstain && run.IsUp(one.Node))
            .Select(one => one.Node).ToSet();
        var silent = staked.Select(one => one.Node).Except(voters).ToSet();
        var slashed = validators.Select(one => one.Node).Where(node => registry.Members.Find(node)?.SlashedFor is not null).ToSet();
        var total = registry.TotalStake(registry.Dynasty);
        ActorGroup[] groups =
        [
            new(new($"voting: {registry.StakeOf(voters, registry.Dynasty)} of {total} coins", Ink.Blue), "validator", voters),
            new(new($"silent: {registry.StakeOf(silent, registry.Dynasty)} coins", Ink.Dim), "validator", silent),
            new(new("slashed: its stake is gone", Ink.Bad), "validator", slashed),
        ];
        foreach (var group in groups.Where(group => !group.Nodes.IsEmpty))
        {
            yield return group;
        }
    }

    /// <summary>The validators whose heads are off the heaviest branch, if they have too little stake to justify anything.</summary>
    private static string Minority(RunSoFar run)
    {
        var validators = run.All<ValidatorState>();
        if (validators.Select(one => one.State).MaxBy(state => state.Tree.Head.Weight) is not { Registry: var registry } best)
        {
            return "";
        }

        var apart = validators.Where(one => !best.Tree.Follows(one.State.Tree.Head.Hash)).Select(one => one.Node).ToList();
        return apart.Count > 0 && 3 * registry.StakeOf(apart, registry.Dynasty) < 2 * registry.TotalStake(registry.Dynasty)
            ? $" Off the main branch: {string.Join(", ", apart)}, with {ShareOf(registry, apart)} of the stake, too little to justify any."
            : "";
    }

    private static Box BoxOf(ValidatorState state, TreeNode<AppliedBlock> block)
    {
        var name = $"#{block.Height} by {block.Value.Block.Proposer}";
        if (block.Value.Registry.Target.Hash == block.Hash)
        {
            // The votes for a checkpoint are in the blocks after it, up to the next checkpoint.
            var counted = state.Tree.Ancestry(state.Tree.Head.Hash).TakeWhile(later => later.Height >= block.Height)
                .FirstOrDefault(later => later.Value.Registry.Target.Hash == block.Hash, block).Value.Registry;
            name += counted.Voters.IsEmpty ? "\ncheckpoint" : $"\ncheckpoint\n{ShareOf(counted, counted.Voters)} voted";
        }

        if (state.Tree.Follows(block.Hash) && block.Height <= state.Tree[state.Finalized.Hash].Height)
        {
            return new Box($"{name}\nfinal", Ink.Purple);
        }

        return block.Hash == state.Registry.Justified.Hash || block.Hash == state.Registry.Source.Hash
            ? new Box($"{name}\njustified", Ink.Blue)
            : name;
    }

    private static string ShareOf(Registry registry, IEnumerable<NodeId> nodes) =>
        $"{100 * registry.StakeOf(nodes, registry.Dynasty) / Math.Max(1, registry.TotalStake(registry.Dynasty))}%";

    private static ActorCard? CardOf(object state) => state switch
    {
        ValidatorState validator =>
            new(("height", $"{validator.Tree.Head.Height}"), ("justified", $"epoch {validator.Registry.Justified.Epoch}"))
            {
                Face = validator.Tree.Head is { Height: > 0 } head
                    ? new Box($"#{head.Height}")
                    : new Box("genesis"),
                Row = Forks.RowName,
            },
        _ => null,
    };

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        ValidatorState validator =>
        [
            $"follows a chain of height {validator.Tree.Head.Height}",
            validator.Disk.LastVote is { } vote ? $"has voted from epoch {vote.Source.Epoch} to {vote.Target.Epoch}" : null,
            $"takes epoch {validator.Registry.Justified.Epoch} as justified",
        ],
        _ => [],
    };
}
