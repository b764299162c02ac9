using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>A block at its place in the tree. The fork choice compares weights.</summary>
public sealed record TreeNode<T>(Hash Hash, Hash Parent, int Height, UInt128 Weight, T Value);

/// <summary>The valid blocks that a node knows, and the branch that it follows.</summary>
/// <param name="Nodes">Every block, with all of its ancestors.</param>
/// <param name="Best">The branch that it follows, indexed by height.</param>
/// <param name="Tips">The ends of the branches that grew most recently, newest last.</param>
public sealed record BlockTree<T>(Map<Hash, TreeNode<T>> Nodes, Seq<Hash> Best, Seq<Hash> Tips)
{
    public TreeNode<T> Head => Nodes[Best.Last];

    public TreeNode<T> this[Hash hash] => Nodes[hash];

    public bool Has(Hash hash) => Nodes.ContainsKey(hash);

    public bool Follows(Hash hash) => Nodes.Find(hash) is { } node && node.Height < Best.Count && Best[node.Height] == hash;

    /// <summary>Stores a block without following it.</summary>
    public BlockTree<T> Add(Hash hash, Hash parent, UInt128 weight, T value) => this with
    {
        Nodes = Nodes.Set(hash, new TreeNode<T>(hash, parent, Nodes[parent].Height + 1, weight, value)),
        Tips = [.. Tips.Where(tip => tip != parent).TakeLast(BlockTree.MaxTips - 1), hash],
    };

    /// <summary>A block and its ancestors, back to genesis.</summary>
    public IEnumerable<TreeNode<T>> Ancestry(Hash hash)
    {
        for (var node = Nodes.Find(hash); node is not null; node = Nodes.Find(node.Parent))
        {
            yield return node;
        }
    }

    /// <summary>The way from the head to another block: the height of the fork, and the blocks to undo and to apply, each oldest first.</summary>
    public (int Fork, Seq<TreeNode<T>> Undone, Seq<TreeNode<T>> Applied) RouteTo(Hash hash)
    {
        var applied = BranchOf(hash).Reverse().ToSeq();
        var fork = Nodes[hash].Height - applied.Count;
        return (fork, Best.Skip(fork + 1).Select(one => Nodes[one]).ToSeq(), applied);
    }

    /// <summary>A block and its ancestors as far as they are off the best chain, newest first.</summary>
    public IEnumerable<TreeNode<T>> BranchOf(Hash hash) => Ancestry(hash).TakeWhile(node => !Follows(node.Hash));

    public BlockTree<T> SwitchTo(Hash hash)
    {
        var branch = BranchOf(hash).Select(node => node.Hash).Reverse().ToSeq();
        return this with { Best = Best.Take(Nodes[hash].Height - branch.Count + 1).AddRange(branch) };
    }

    /// <summary>What this node has, in a few hashes: its head, ancestors at doubling distances, and its other tips.</summary>
    public Seq<Hash> Locator() =>
    [
        .. Enumerable.Range(0, 31).Select(power => Best.Count - (1 << power)).TakeWhile(height => height >= 0).Select(height => Best[height]),
        .. Tips.Where(tip => tip != Best.Last),
    ];

    /// <summary>The next batch of the best chain for a peer with this locator.</summary>
    public Seq<T> After(Seq<Hash> locator)
    {
        var shared = locator.Where(Follows).Select(hash => Nodes[hash].Height).DefaultIfEmpty().Max();
        return [.. Best.Skip(shared + 1).Take(BlockTree.Batch).Select(hash => Nodes[hash].Value)];
    }
}

/// <summary>The limits and the beginning of a <see cref="BlockTree{T}"/>.</summary>
public static class BlockTree
{
    /// <summary>Blocks in one answer. After a full batch the receiver asks for more.</summary>
    public const int Batch = 64;

    internal const int MaxTips = 12;

    public static BlockTree<T> From<T>(Hash hash, T genesis) => new(Map.Of((hash, new TreeNode<T>(hash, default, 0, 0, genesis))), [hash], [hash]);
}
