using System.Runtime.CompilerServices;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Reads the traces that nodes keep.</summary>
public static class NodeTraces
{
    public const int Page = 10_000;

    /// <summary>What the node still has of its trace, page by page; lines that come meanwhile are not chased for ever.</summary>
    /// <param name="nodes">Asks the node.</param>
    /// <param name="node">Whose trace.</param>
    /// <param name="scenario">Only what this one does, and what happens to the node; null for all.</param>
    /// <param name="stopped">Ends it.</param>
    /// <param name="since">Nothing before this moment; null for all that there is.</param>
    /// <param name="clocks">With the clocks of their turns.</param>
    public static async IAsyncEnumerable<TraceLine> All(
        NodeClient nodes, string node, string? scenario, [EnumeratorCancellation] CancellationToken stopped, DateTime? since = null,
        bool clocks = false)
    {
        var after = -1L;
        int count;
        do
        {
            count = 0;
            await foreach (var line in nodes.Trace(node, after, Page, follow: false, stopped, since, clocks).ConfigureAwait(false))
            {
                if (Wanted(scenario, line))
                {
                    yield return line;
                }

                after = line.Index;
                count++;
            }
        }
        while (count == Page);
    }

    /// <summary>A line as pictures take it.</summary>
    public static PictureEvent EventOf(TraceLine line) => new(new TraceEvent(
        line.Index, line.At, Enum.Parse<TraceKind>(line.Kind, ignoreCase: true), DiagramFile.AddressOf(line.Where),
        line.Peer is null ? null : DiagramFile.AddressOf(line.Peer), line.Message, line.Cause, line.Text, UInt128.Zero))
    {
        Highlight = line.Highlight,
    };

    public static bool Wanted(string? scenario, TraceLine line) =>
        scenario is null || line.Scenario is null || line.Scenario == scenario;
}
