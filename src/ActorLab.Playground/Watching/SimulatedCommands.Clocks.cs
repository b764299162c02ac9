namespace ActorLab.Playground;

// The commands that set clocks wrong.
internal sealed partial class SimulatedCommands
{
    private Palette ClockPalette() => new("clocks", "Set the nodes' clocks wrong.",
    [
        Acts(ClockSyntax.Skew, Skew),
        Acts(ClockSyntax.Drift, Drift),
        Acts(ClockSyntax.Bound, SetBound),
        Reads(ClockSyntax.Show, (nodes, c) => ClockSyntax.ShowTable(c, nodes.Clocks(), nodes.ClockBound, source: null)),
        Acts(ClockSyntax.Reset, ResetClocks),
    ]);

    private static ClockSkew ClockOf(SimulatedNodes nodes, CommandContext c) =>
        nodes.Clocks().First(clock => clock.Node.Name == c.Node("node"));

    /// <summary>A drift that the user set stays. One from a random fault ends, as released links expect.</summary>
    private static void Skew(SimulatedNodes nodes, CommandContext c) => SetClock(nodes, c, ClockOf(nodes, c) with
    {
        Offset = ClockOffset.Parse(c.Text("offset")),
        Drift = nodes.OrderedDrifts.GetValueOrDefault(c.Node("node")),
    });

    private static void Drift(SimulatedNodes nodes, CommandContext c)
    {
        nodes.OrderedDrifts[c.Node("node")] = c.Integer("ppm");
        SetClock(nodes, c, ClockOf(nodes, c) with { Drift = c.Integer("ppm") });
    }

    private static void SetClock(SimulatedNodes nodes, CommandContext c, ClockSkew set)
    {
        nodes.Run.Strike(new FaultAction.Clock(set.Node, TimeSpan.FromMicroseconds(set.Offset), TimeSpan.FromMicroseconds(set.Drift)));
        ClockSyntax.ShowChange(c, ClockSyntax.Describe(set), nodes.Clocks(), nodes.ClockBound, source: null);
    }

    private static void SetBound(SimulatedNodes nodes, CommandContext c)
    {
        var bound = ClockSyntax.ReadBound(c, nodes.Clocks());
        foreach (var node in nodes.Run.Places.Nodes)
        {
            node.Clock.Bound = bound;
        }

        ClockSyntax.ShowChange(c, ClockSyntax.BoundIs(bound), nodes.Clocks(), bound, source: null);
    }

    private static void ResetClocks(SimulatedNodes nodes, CommandContext c)
    {
        nodes.OrderedDrifts.Clear();
        foreach (var node in nodes.Run.Places.Nodes)
        {
            node.Clock.Bound = null;
            nodes.Run.Strike(new FaultAction.Clock(node.Id, TimeSpan.Zero, TimeSpan.Zero));
        }

        c.Line(ClockSyntax.AllOnTime);
    }
}
