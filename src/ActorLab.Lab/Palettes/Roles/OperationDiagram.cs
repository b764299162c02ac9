using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>What all nodes did for one operation, as a page.</summary>
internal sealed class OperationDiagram(NodeSurvey survey, NodeClient client, DataFolder folder)
{
    /// <summary>How far the clocks of processes may be apart, of which each counts by itself since its start.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromMilliseconds(50);

    public async Task After(Func<Task> operate, LabScenario scenario, OperationKind kind, CommandContext c, CancellationToken stopped)
    {
        var since = DateTime.UtcNow - Slack;
        await operate().ConfigureAwait(false);
        var lines = new List<(int, PictureEvent)>();
        foreach (var (ring, node) in survey.Running.Index())
        {
            c.Progress($"reading the trace of {node}");
            try
            {
                await foreach (var line in NodeTraces.All(client, node, scenario.Name, stopped, since).ConfigureAwait(false))
                {
                    lines.Add((ring, NodeTraces.EventOf(line)));
                }
            }
            catch (NodeSilent e)
            {
                c.Line(e.Message, Tone.Warn);
            }
        }

        var path = folder.TraceFile($"{scenario.Name}-{since:HHmmss-fff}.html");
        WholeFile.Write(path, "The diagram", stream => DiagramHtml.Write(stream, ClusterPicture.Of(TitleOf(scenario, kind, c), lines)));
        c.Line($"diagram: {path}");
    }

    /// <summary>As the user typed it, such as <c>generals order attack --traitors n3:two-faced</c>.</summary>
    private static string TitleOf(LabScenario scenario, OperationKind kind, CommandContext c)
    {
        var given = OperationSyntax.Arguments(kind, c);
        return string.Join(' ', (string[])[scenario.Name, kind.Name, .. kind.Parameters.Where(p => given.ContainsKey(p.Name))
            .Select(p => p.Flag ? $"--{p.Name}" : p.Optional ? $"--{p.Name} {given[p.Name]}" : given[p.Name])]);
    }
}
