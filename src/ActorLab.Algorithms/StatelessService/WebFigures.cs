using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Algorithms.Web;

/// <summary>The last requests, and the servers that each was sent to.</summary>
internal static class WebFigures
{
    private const int MaxRequests = 5;

    public static Illustration Illustration { get; } = new()
    {
        Facts = FactsOf,
        Card = CardOf,
        Figures = run => [Requests(run)],
        Label = message => message switch
        {
            WebMessage.Request request => $"factor {request.Number}",
            WebMessage.Response response => string.Join(" × ", response.Factors),
            _ => null,
        },
        IsPlumbing = message => message is WebMessage.HealthCheck or WebMessage.Healthy,
    };

    private static ActorCard? CardOf(object state) => state is BalancerState balancer
        ? new ActorCard(
        [
            .. balancer.Open.Values.Select(open => ("waits for", new Box($"{open.Server}", Ink.Blue))),
            .. balancer.Silent.Select(node => ("avoids", new Box($"{node}", Ink.Warn))),
        ])
        {
            Shape = ActorShape.Square,
        }
        : null;

    private static Grid Requests(RunSoFar run)
    {
        var servers = run.All<ServerState>().Select(server => server.Node).ToList();
        var replies = run.Turns.SelectMany(turn => turn.Effects).OfType<Effect.Report>()
            .Select(report => (report.Event as HistoryEvent.Completed)?.Reply).OfType<WebReply>().ToList();
        var requests = (from sent in run.Messages
                        where sent.Message is WebMessage.Request
                        group sent.To.Node by (WebMessage.Request)sent.Message into tries
                        let reply = replies.Find(one => (one.Id, one.Number) == (tries.Key.Id, tries.Key.Number))
                        select new Served(tries.Key.Number, [.. tries], reply)).TakeLast(MaxRequests).ToList();
        var rows = requests.Select(request => Seq.Of<Box>(
        [
            $"factor {request.Number}", .. servers.Select(server => BoxOf(request, server)),
            request.Reply is { } reply ? string.Join(" × ", reply.Factors) : "",
        ]));
        var retry = requests.FindLast(request => request.Tries.Count > 1) is { } retried
            ? $" {retried.Tries[^2]} did not answer \"factor {retried.Number}\" in time, so the balancer asked {retried.Tries[^1]}."
            : "";
        return new Grid(
            "Requests", $"The servers remember nothing, so any of them can answer any request, and a balancer asks them in turn.{retry}",
            [["request", .. servers.Select(server => new Box($"server {run.NameOf(server)}")), "the user got"], .. rows]);
    }

    private static Box BoxOf(Served request, NodeId server)
    {
        if (request.Reply?.Server == server)
        {
            return new Box(request.Tries[0] == server ? "answered" : "answered\nthe retry", Ink.Blue);
        }

        if (request.Tries[^1] == server)
        {
            return new Box("asked", Ink.Dim, IsDashed: true);
        }

        return request.Tries.Contains(server) ? new Box("no answer\nin time", Ink.Warn, IsDashed: true) : "";
    }

    private sealed record Served(int Number, List<NodeId> Tries, WebReply? Reply);

    private static IEnumerable<string?> FactsOf(object state) => state switch
    {
        BalancerState balancer => balancer.Silent.Select(node => $"takes {node} for silent"),
        _ => [],
    };
}
