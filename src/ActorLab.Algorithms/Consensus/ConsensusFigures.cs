using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Consensus;

/// <summary>Figures that several consensus algorithms share.</summary>
internal static class ConsensusFigures
{
    public static Box BoxOf(int? value) => value is null ? "" : new Box($"{value}", Box.InkOf(value.Value));

    /// <summary>Each process's input and decision, and between them what the algorithm adds.</summary>
    public static Grid Processes<TState>(RunSoFar run, string rule, params (string Heading, Func<TState, Box> Show)[] columns)
        where TState : class, IConsensusState
    {
        var rows = run.All<TState>().Select(one => Seq.Of<Box>(
        [
            run.NameOf(one.Node), BoxOf(one.State.Disk.Input), .. columns.Select(column => column.Show(one.State)),
            BoxOf(one.State.Disk.Decided),
        ]));
        return new Grid("Processes", rule, [["", "input", .. columns.Select(column => new Box(column.Heading)), "decided"], .. rows]);
    }

    public static Box Votes(Map<Address, int?> heard) => string.Join("  ", heard.Select(one => $"{one.Key.Node}: {TextOf(one.Value)}"));

    public static string TextOf(int? value) => value is null ? "?" : $"{value}";

    /// <summary>Rows for two quorums, and a third for the nodes that are in both.</summary>
    public static Seq<Seq<Box>> Overlap(
        RunSoFar run, Set<NodeId> nodes, (string Name, Set<NodeId> Nodes) first, (string Name, Set<NodeId> Nodes) second)
    {
        return
        [
            ["", .. nodes.Select(node => new Box(run.NameOf(node)))],
            Row(first.Name, first.Nodes.Contains, Ink.Blue),
            Row(second.Name, second.Nodes.Contains, Ink.Orange),
            Row("in both", node => first.Nodes.Contains(node) && second.Nodes.Contains(node), Ink.Purple),
        ];

        Seq<Box> Row(string name, Func<NodeId, bool> has, Ink ink) => [name, .. nodes.Select(node => has(node) ? new Box("●", ink) : "")];
    }
}
