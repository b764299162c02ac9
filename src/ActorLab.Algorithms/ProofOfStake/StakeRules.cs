using ActorLab.Algorithms.Blocks;
using ActorLab.Core;
using static ActorLab.Algorithms.Casper.StakeTransaction;

namespace ActorLab.Algorithms.Casper;

/// <summary>The constants of one chain.</summary>
/// <param name="Nodes">Everyone who has coins.</param>
/// <param name="Deposits">The first validators.</param>
/// <param name="Slot">The time for one block.</param>
/// <param name="Epoch">Blocks from one checkpoint to the next.</param>
/// <param name="Delay">The withdrawal delay in epochs.</param>
/// <param name="Slashes">Whether offences are punished.</param>
public sealed record StakeOptions(Set<NodeId> Nodes, Map<NodeId, long> Deposits, TimeSpan Slot, int Epoch, int Delay, bool Slashes);

/// <summary>Which blocks are valid, and what they do to the <see cref="Registry"/>.</summary>
public class StakeRules(StakeOptions options, PublicKeys keys)
{
    /// <summary>Each node's coins at genesis, including its deposit.</summary>
    public const int Endowment = 1000;

    /// <summary>For a block, and for a vote that gets into one.</summary>
    public const int Reward = 1;

    private const int FinderPercent = 4;
    private const int MaxTransactions = 64;

    public StakeOptions Options => options;

    public BlockTree<AppliedBlock> Genesis { get; } = Begin(options);

    /// <summary>Draws one deposited coin, and returns its owner; null if no stake is left.</summary>
    public static NodeId? ProposerOf(Registry registry, long slot)
    {
        var total = registry.TotalStake(registry.Dynasty);
        var coin = (long)(Hash.Of(slot).Low % (ulong)Math.Max(1, total));
        return total == 0 ? null : registry.Members.First(member => (coin -= member.Value.StakeIn(registry.Dynasty)) < 0).Key;
    }

    public bool IsSigned(StakeBlock block) => keys.IsGood(block.Proposer, block with { Signature = "" }, block.Signature);

    /// <summary>Whether the signatures are good and evidence proves its claim, on the chain that ends at <paramref name="head"/>.</summary>
    public bool IsAuthentic(StakeTransaction transaction, BlockTree<AppliedBlock> tree, Hash head) => transaction switch
    {
        Vote { IsWellFormed: false } => false,
        Statement statement => keys.IsGood(statement.Validator, statement with { Signature = "" }, statement.Signature),
        _ when !options.Slashes => false,
        TwoVotes(var first, var second) =>
            transaction.Validator == first.Validator && IsSlashable(first, second) && IsAuthentic(first, tree, head) && IsAuthentic(second, tree, head),

        // The verdict must not depend on which other branches a node happens to know.
        InvalidBlock(var block) => transaction.Validator == block.Proposer && IsSigned(block)
            && (FormRefusal(block) is not null || (tree.Ancestry(head).Any(node => node.Hash == block.Parent) && Refusal(block, tree) is not null)),
        _ => false,
    };

    /// <summary>Why a signed block with a known parent is invalid; null if it is valid.</summary>
    public virtual string? Refusal(StakeBlock block, BlockTree<AppliedBlock> tree)
    {
        var (parent, registry) = tree[block.Parent].Value;
        return FormRefusal(block)
            ?? (block.Slot <= parent.Slot || block.Proposer != ProposerOf(registry, block.Slot) ? $"{block.Proposer} was not drawn for a new slot."
                : Valid(block, tree).Count() < block.Transactions.Count ? "The block holds an invalid transaction."
                : null);
    }

    /// <summary>An unsigned block with those candidates that are valid.</summary>
    public StakeBlock Propose(BlockTree<AppliedBlock> tree, Hash parent, long slot, NodeId proposer, IEnumerable<StakeTransaction> candidates)
    {
        var draft = new StakeBlock(parent, slot, proposer, Reward, [.. candidates]);
        return draft with { Transactions = [.. Valid(draft, tree).Take(MaxTransactions)] };
    }

    /// <summary>Stores a valid block. Its weight is Casper's fork choice: the highest justified checkpoint first, then the height.</summary>
    public BlockTree<AppliedBlock> Add(BlockTree<AppliedBlock> tree, StakeBlock block)
    {
        var (parent, hash) = (tree[block.Parent], block.Hash);
        var height = parent.Height + 1;
        var registry = block.Transactions.Aggregate(parent.Value.Registry, (before, one) => Apply(before, one, block.Proposer, height));
        registry = height % options.Epoch == 0 ? Open(registry, new Checkpoint(height / options.Epoch, hash)) : registry;
        var weight = new UInt128((ulong)registry.Justified.Epoch, (ulong)height);
        return tree.Add(hash, parent.Hash, weight, new AppliedBlock(block, registry.Credit(block.Proposer, block.Reward)));
    }

    public virtual bool IsSlashable(Vote first, Vote second) => first.ConflictsWith(second);

    /// <summary>Section 3: needing both the forward and the rear set keeps old and new validators from finalizing different branches.</summary>
    protected virtual bool IsSupermajority(Registry registry) =>
        Seq.Of(registry.Dynasty, registry.Dynasty - 1).All(dynasty => 3 * registry.StakeOf(registry.Voters, dynasty) >= 2 * registry.TotalStake(dynasty));

    private static string? FormRefusal(StakeBlock block) =>
        block.Reward != Reward ? $"The block pays its proposer {block.Reward} instead of {Reward}."
        : block.Transactions.Count > MaxTransactions ? $"The block has {block.Transactions.Count} transactions, and the limit is {MaxTransactions}."
        : null;

    private IEnumerable<StakeTransaction> Valid(StakeBlock block, BlockTree<AppliedBlock> tree)
    {
        var parent = tree[block.Parent];
        var registry = parent.Value.Registry;
        foreach (var transaction in block.Transactions)
        {
            if (registry.Refusal(transaction) is null && IsAuthentic(transaction, tree, parent.Hash))
            {
                registry = Apply(registry, transaction, block.Proposer, parent.Height + 1);
                yield return transaction;
            }
        }
    }

    private Registry Apply(Registry registry, StakeTransaction transaction, NodeId proposer, int height)
    {
        var node = transaction.Validator;
        return transaction switch
        {
            Deposit(_, var amount) => registry.Credit(node, -amount).With(node, new Member(amount, Start: registry.Dynasty + 2)),
            Withdraw => registry.With(node, registry.Members[node] with { End = registry.Dynasty + 2 }),
            Evidence evidence => registry.Credit(proposer, registry.DepositOf(node) * FinderPercent / 100)
                .With(node, registry.Members[node] with { Deposit = 0, SlashedFor = $"{evidence.Offence}, evidence in block {height}" }),
            _ => Tally(registry.Credit(node, Reward) with { Voters = registry.Voters.Add(node) }),
        };
    }

    /// <summary>Section 2: a supermajority link justifies its target, and finalizes its source if the target is the source's direct child.</summary>
    private Registry Tally(Registry registry) =>
        !IsSupermajority(registry) ? registry
        : registry.Target.Epoch == registry.Source.Epoch + 1 && registry.Finalized != registry.Source
            ? registry with { Justified = registry.Target, Finalized = registry.Source, Dynasty = registry.Dynasty + 1 }
        : registry with { Justified = registry.Target };

    /// <summary>Begins an epoch. A deposit stays slashable until the delay is over and its owner has left the rear set too.</summary>
    private Registry Open(Registry registry, Checkpoint checkpoint)
    {
        foreach (var (node, member) in registry.Members)
        {
            if (member.End <= registry.Dynasty && member.Unlocks is null)
            {
                registry = registry.With(node, member with { Unlocks = checkpoint.Epoch + options.Delay });
            }
            else if (member.Unlocks <= checkpoint.Epoch && member.Deposit > 0 && !registry.MayVote(node))
            {
                registry = registry.Credit(node, member.Deposit).With(node, member with { Deposit = 0 });
            }
        }

        return registry with { Source = registry.Justified, Target = checkpoint, Voters = [] };
    }

    private static BlockTree<AppliedBlock> Begin(StakeOptions options)
    {
        var block = new StakeBlock(default, 0, new NodeId("-"), 0, []);
        var root = new Checkpoint(0, block.Hash);
        return BlockTree.From(root.Hash, new AppliedBlock(block, new Registry(
            options.Nodes.ToMap(node => node, node => Endowment - options.Deposits.Find(node)),
            options.Deposits.ToMap(pair => pair.Key, pair => new Member(pair.Value, Start: -1)), root, root, root, root)));
    }
}
