using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary><c>message</c> for roles, from what the running nodes still have of their traces.</summary>
internal sealed class RoleMessagePalette(NodeSurvey survey, NodeClient client)
{
    public Palette Palette =>
        new("message", "The roles' messages, without heartbeats.", new MessageReadCommands(new TraceMessages(Read)).All);

    /// <summary>Traces lose their oldest lines, so a message's number is made of its node and its index there, which stay.</summary>
    private async Task<(Picture, Func<TraceEvent, long>)> Read(CancellationToken cancellationToken)
    {
        var lines = new List<(int Ring, PictureEvent Event)>();
        var nodes = survey.Ids.Select(id => id.Name).ToList();
        foreach (var node in survey.Running)
        {
            var heartbeats = new HeartbeatFilter();
            try
            {
                await foreach (var line in NodeTraces.All(client, node, scenario: null, cancellationToken).ConfigureAwait(false))
                {
                    if (!heartbeats.Hides(line))
                    {
                        lines.Add((nodes.IndexOf(node), NodeTraces.EventOf(line)));
                    }
                }
            }
            catch (NodeSilent silent)
            {
                throw new CommandFailed(silent.Message);
            }
        }

        var picture = ClusterPicture.Of("", lines, out var placeOfLine);
        var numbers = new long[picture.Events.Count];
        foreach (var (line, place) in lines.Zip(placeOfLine))
        {
            numbers[place] = (line.Event.Trace.Index * nodes.Count) + line.Ring;
        }

        return (picture, sending => numbers[sending.Index]);
    }
}
