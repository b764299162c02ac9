using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Blocks;

/// <summary>The nodes' blocks as one tree, with each node's head, and the blocks that a reorganisation has undone.</summary>
internal static class BlockFigure
{
    private const int MaxHeights = 7;

    /// <param name="run">The run.</param>
    /// <param name="rule">Which branch a node follows, and what that means now.</param>
    /// <param name="treeOf">The blocks that a state knows.</param>
    /// <param name="show">A block, as a state sees it.</param>
    public static Graph Of<TState, T>(RunSoFar run, string rule, Func<TState, BlockTree<T>> treeOf, Func<TState, TreeNode<T>, Box> show)
        where TState : class
    {
        var nodes = run.All<TState>().Select(one => (one.Node, one.State, Tree: treeOf(one.State)))
            .OrderByDescending(one => one.Tree.Head.Weight).ToList();
        var heads = nodes.ToLookup(one => one.Tree.Head.Hash, one => one.Node);
        var lowest = nodes.Select(one => one.Tree.Head.Height).Append(0).Max() - MaxHeights + 1;
        var switches = (from turn in run.Turns
                        where turn is { Before: TState, After: TState }
                        let undone = treeOf((TState)turn.After).BranchOf(treeOf((TState)turn.Before!).Head.Hash).ToList()
                        where undone.Exists(block => block.Height >= lowest)
                        select (turn.Where.Node, Undone: undone, To: treeOf((TState)turn.After).Head.Height)).ToList();
        var branches = nodes.Select(one => (one.State, one.Tree, Tip: one.Tree.Head.Hash))
            .Concat(nodes.SelectMany(one => one.Tree.Tips.Select(tip => (one.State, one.Tree, Tip: tip))));
        var vertices = new List<Vertex>();
        var arrows = new List<Arrow>();
        foreach (var (state, tree, tip) in branches)
        {
            var row = vertices.DistinctBy(vertex => vertex.Place!.Value.Row).Count();
            var blocks = tree.Ancestry(tip).TakeWhile(block => block.Height >= lowest || (block.Hash == tip && heads.Contains(tip)))
                .TakeWhile(block => !vertices.Exists(one => one.Id == IdOf(block.Hash)));
            foreach (var block in blocks)
            {
                vertices.Add(new Vertex(IdOf(block.Hash), BoxOf(state, block)) { Place = (Math.Max(lowest - 1, block.Height), row) });
                arrows.Add(new Arrow(IdOf(block.Hash), IdOf(block.Parent), ""));
            }
        }

        var last = switches.Select(one => $" {one.Node} had followed one branch up to #{one.Undone[0].Height}. Then it heard of "
            + $"#{one.To} on another and switched, which undid {Counted.Of(one.Undone.Count, "block")}.");
        return new Graph("Blocks", $"Each block points to its parent. {rule}{last.LastOrDefault()}", [.. vertices])
        {
            Arrows = [.. arrows],
        };

        Box BoxOf(TState state, TreeNode<T> block)
        {
            var box = block.Height == 0 ? new Box("genesis") : show(state, block);
            var names = string.Join('\n', heads[block.Hash].Order().Select(run.NameOf).Chunk(3).Select(some => string.Join(' ', some)));
            if (nodes.Exists(one => one.Tree.Follows(block.Hash)))
            {
                return box with { Text = names == "" ? box.Text : $"{box.Text}\nhead of {names}" };
            }

            return switches.Exists(one => one.Undone.Exists(undone => undone.Hash == block.Hash))
                ? new Box($"{box.Text}\nundone", Ink.Bad, IsDashed: true)
                : new Box(box.Text, Ink.Dim, IsDashed: true);
        }
    }

    private static string IdOf(Hash hash) => $"{hash.Low}";
}
