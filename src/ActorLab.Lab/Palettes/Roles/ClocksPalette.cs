using System.Globalization;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>clocks</c>: the <see cref="SkewCommands"/>, and what happened before what, by the vector clocks of the traced events.</summary>
internal sealed class ClocksPalette(Supervisor supervisor, NodeSurvey survey, NodeClient client, SkewCommands skews)
{
    private const string Form = "an event's name as trace tail shows it, such as n1:120";

    public Palette Palette => new("clocks", "Sets the nodes' clocks wrong, and tells by vector clocks what happened before what.",
    [
        new Command("compare", "Says whether the first event came before the second, after it, or neither, and how it may have caused it.")
        {
            Parameters = [Parameter.Text("first", Form, 40), Parameter.Text("second", Form, 40)],
            Example = "clocks compare n1:120 n3:77",
            Handler = Handlers.OrFailed(Compare),
        },
        .. skews.All,
    ]);

    private async Task Compare(CommandContext c, CancellationToken stopped)
    {
        var one = Parse(c.Text("first"));
        var other = Parse(c.Text("second"));
        var lines = new List<(string Node, TraceLine Line)>();
        foreach (var node in survey.Running)
        {
            c.Progress($"reading the trace of {node}");
            await foreach (var line in NodeTraces.All(client, node, null, stopped, clocks: true).ConfigureAwait(false))
            {
                lines.Add((node, line));
            }
        }

        var first = Find(lines, one);
        var second = Find(lines, other);
        if (first.Scenario is null || first.Scenario != second.Scenario)
        {
            throw new CommandFailed(
                $"{c.Text("first")} belongs to {first.Scenario ?? "a whole node"} and {c.Text("second")} to {second.Scenario ?? "a whole node"}: "
                + "clocks compare what two roles of one scenario did.");
        }

        var order = OrderOf(ClockOf(first, "first"), ClockOf(second, "second"));
        Show(c, first, second, order);
        if (order is Causality.Before or Causality.After)
        {
            var (cause, effect) = order == Causality.Before ? (one, other) : (other, one);
            ShowPath(c, [.. lines.Where(line => line.Line.Scenario is null || line.Line.Scenario == first.Scenario)], cause, effect);
        }

        EventClock ClockOf(TraceLine line, string name) => line.Clock?.ToEvent() ?? throw new CommandFailed(
            $"{c.Text(name)} does not belong to a role: a message that was lost has no clock of its own. Compare its send event instead.");
    }

    /// <exception cref="CommandFailed">They count within different starts.</exception>
    private static Causality OrderOf(EventClock first, EventClock second) => first.Start == second.Start
        ? first.Compare(second)
        : throw new CommandFailed(
            $"One is from {first.Start} and the other from {second.Start}: clocks reset when a scenario starts, so they compare only events of one run.");

    private static void Show(CommandContext c, TraceLine first, TraceLine second, Causality order)
    {
        c.Table(
            ["event", Column.Right("Lamport clock"), "vector clock", "what"],
            new[] { ("first", first), ("second", second) }.Select(named => new Cell[]
            {
                Cell.Strong(c.Text(named.Item1)), named.Item2.Clock!.Lamport, $"{named.Item2.Clock.ToEvent().Vector}",
                SafeText.Shorten(EventText.Line(NodeTraces.EventOf(named.Item2).Trace), 120),
            }));
        c.Say(order switch
        {
            Causality.Before => Cell.Good($"{c.Text("first")} came before {c.Text("second")}, and may have caused it"),
            Causality.After => Cell.Good($"{c.Text("first")} came after {c.Text("second")}, and may have been caused by it"),
            Causality.Equal => Cell.Good("both belong to the same turn"),
            _ => Cell.Warn("concurrent: neither can have caused the other"),
        });
    }

    /// <summary>How the one led to the other. The clocks know that it did, also where the traces have lost the way.</summary>
    private void ShowPath(
        CommandContext c, List<(string Node, TraceLine Line)> lines, (string Node, long Index) cause, (string Node, long Index) effect)
    {
        var rings = survey.Running.ToList();
        var picture = ClusterPicture.Of(
            "", [.. lines.Select(line => (rings.IndexOf(line.Node), NodeTraces.EventOf(line.Line)))], out var places);
        var clocks = new TraceClocks(Seq.ToSeq(picture.Events.Select(known => known.Trace)));
        var path = clocks.Path(places[Place(lines, cause)], places[Place(lines, effect)]);
        foreach (var step in path)
        {
            c.Line($"  {picture.Events[step].Trace.Where}  {SafeText.Shorten(EventText.Line(picture.Events[step].Trace), 160)}", Tone.Dim);
        }

        if (path.IsEmpty)
        {
            c.Line("The path between them is no longer in the traces, but their vector clocks show that there was one.", Tone.Dim);
        }
    }

    private static TraceLine Find(List<(string Node, TraceLine Line)> lines, (string Node, long Index) name) =>
        Place(lines, name) is >= 0 and var place
            ? lines[place].Line
            : throw new CommandFailed(
                $"No running node's trace has {name.Node}:{name.Index}: it is too old, or has not happened yet. trace tail --node {name.Node} shows event names.");

    private static int Place(List<(string Node, TraceLine Line)> lines, (string Node, long Index) name) =>
        lines.FindIndex(line => line.Node == name.Node && line.Line.Index == name.Index);

    /// <exception cref="BadInput">It is no name of an event.</exception>
    private (string Node, long Index) Parse(string text)
    {
        if (text.Split(':') is not [{ Length: > 0 } node, var index]
            || !long.TryParse(index, NumberStyles.None, CultureInfo.InvariantCulture, out var number))
        {
            throw new BadInput($"\"{SafeText.Shorten(text, 40)}\" is not an event: write {Form}.");
        }

        var nodes = supervisor.Nodes.Select(known => known.Name).ToList();
        return nodes.Contains(node) ? (node, number) : throw new BadInput(Suggest.Unknown("node", node, nodes));
    }
}
