using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Section 7: one hash that commits to all transactions of a block.</summary>
public static class Merkle
{
    /// <summary>Of at least one leaf. As in Bitcoin, the last hash of an odd level is paired with itself.</summary>
    public static Hash Root(Seq<Hash> leaves) => leaves.Count <= 1 ? leaves[0] : Root([.. leaves.Chunk(2).Select(pair => Join(pair[0], pair[^1]))]);

    /// <summary>Section 8: the root that a leaf's siblings lead to, from the bottom up. It proves inclusion without the block.</summary>
    public static Hash RootOfBranch(Hash leaf, int index, Seq<Hash> siblings) => siblings.IsEmpty
        ? leaf
        : RootOfBranch(index % 2 == 0 ? Join(leaf, siblings[0]) : Join(siblings[0], leaf), index / 2, siblings.Skip(1));

    private static Hash Join(Hash left, Hash right)
    {
        Span<byte> both = stackalloc byte[2 * Hash.Size];
        left.Write(both);
        right.Write(both[Hash.Size..]);
        return Hash.OfBytes(both);
    }
}
