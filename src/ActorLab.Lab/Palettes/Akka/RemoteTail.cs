using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary><c>remote tail</c>.</summary>
internal sealed class RemoteTail(AkkaSurvey akka)
{
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(500);

    public Command Command => new("tail", "Follows the remoting events of all nodes.")
    {
        Parameters =
        [
            Parameter.Duration("for", "how long; until Ctrl-C if omitted").AsSwitch()
                .Between(TimeSpan.FromSeconds(1), TimeSpan.FromHours(1)),
        ],
        Example = "remote tail --for=30s",
        TimeLimit = TimeSpan.FromHours(1),
        Handler = Tail,
    };

    private async Task Tail(CommandContext c, CancellationToken stopped)
    {
        var (began, shown) = (TraceRing.Now, new Dictionary<(string Node, int Starts), long>());
        for (var end = DateTimeOffset.Now + c.DurationOrNull("for"); !(DateTimeOffset.Now > end);)
        {
            await Task.Delay(Pause, stopped).ConfigureAwait(false);
            var reports = await akka.Poll<RemoteReport>("remote", stopped).ConfigureAwait(false);
            var events = reports.SelectMany(
                one => one.Answer?.Events ?? [], (one, line) => (Key: (one.Node.Name, one.Node.Starts), Line: line));
            foreach (var (key, line) in events.Where(one => one.Line.At >= began).OrderBy(one => one.Line.At))
            {
                if (line.Number > shown.GetValueOrDefault(key))
                {
                    shown[key] = line.Number;
                    c.Line(
                        Cell.Dim($"{ClockText.Moment(line.At)} "), Cell.Strong(key.Name),
                        $" {line.Kind} {line.Peer} {line.Cause}".TrimEnd());
                }
            }
        }
    }
}
