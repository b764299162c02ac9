using ActorLab.Core;

namespace ActorLab.Algorithms.Blocks;

/// <summary>The tree of forks, for the console and the live page.</summary>
internal static class Forks
{
    public const string RowName = "forks";

    private const int ShownHeights = 14;

    public static Report Table<T>(BlockTree<T> tree, Func<T, string> author) => new()
    {
        Columns = ["branch", "tip", "height", "forks after", "blocks", "made by"],
        Rows =
        [
            ["best", $"{tree.Head.Hash}", $"{tree.Head.Height}", "-", "-", "-"],
            .. Stale(tree).Select(tip => tree.BranchOf(tip).ToSeq()).Select(branch => Seq.Of(
                "stale", $"{branch[0].Hash}", $"{branch[0].Height}", $"{branch.Last.Height - 1}", $"{branch.Count}",
                string.Join(",", branch.Select(node => author(node.Value)).ToSet()))),
        ],
    };

    /// <summary>The end of the best chain, and the other branches at those heights.</summary>
    public static StateRow Row<T>(BlockTree<T> tree, Func<TreeNode<T>, StateCell> cell) => new(
        RowName,
        [
            .. Stale(tree).Prepend(tree.Best.Last)
                .SelectMany(tip => tree.Ancestry(tip).TakeWhile(node => node.Height > tree.Head.Height - ShownHeights))
                .DistinctBy(node => node.Hash).Take(StateRow.MaxCells)
                .Select(node => cell(node) with { Place = new TreePlace(IdOf(node.Hash), IdOf(node.Parent), node.Height, node.Hash == tree.Best.Last) }),
        ]);

    private static IEnumerable<Hash> Stale<T>(BlockTree<T> tree) => tree.Tips.Reverse().Where(tip => !tree.Follows(tip));

    private static int IdOf(Hash hash) => (int)(hash.Low & int.MaxValue);
}
