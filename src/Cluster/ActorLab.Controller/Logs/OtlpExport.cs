using System.Diagnostics;
using System.Security.Cryptography;
using System.Text;
using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>
/// Turns log lines into OpenTelemetry's logs and traces. A request is a trace, with a span for each role that noted it, from that role's
/// first line to its last. A span's parent is the span of the latest line that happened before it.
/// </summary>
/// <param name="endpoint">The collector's base URL, ending in a slash.</param>
/// <param name="labId">Keeps the nodes and traces of different labs apart.</param>
public sealed class OtlpExport(Uri endpoint, string labId) : IDisposable
{
    /// <summary>Nothing marks the end of a request, so its lines are gathered for this many rounds. Later ones join the same trace as new spans.</summary>
    private const int RoundsToGather = 4;

    private readonly Dictionary<string, OtlpNode> _nodes = new(StringComparer.Ordinal);
    private readonly Dictionary<string, (long Since, List<LogLine> Lines)> _requests = new(StringComparer.Ordinal);
    private long _round;

    public Uri Endpoint => endpoint;

    public OtlpDeliveries Deliveries { get; } = new();

    /// <summary>Takes the lines of one round of collecting.</summary>
    public void Add(IEnumerable<LogLine> lines)
    {
        foreach (var line in lines)
        {
            if (line.Request is not { } id)
            {
                NodeOf(line).Log(line, default);
            }
            else if (!_requests.TryAdd(id, (_round, [line])))
            {
                _requests[id].Lines.Add(line);
            }
        }

        TraceUpTo(_round++ - RoundsToGather);
    }

    /// <summary>Sends what is left, and waits briefly for the collector.</summary>
    public void Dispose()
    {
        TraceUpTo(_round);
        Task.WaitAll(_nodes.Values.Select(node => Task.Factory.StartNew(node.Dispose, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default)));
        Deliveries.Dispose();
    }

    private void TraceUpTo(long round)
    {
        foreach (var (id, (_, lines)) in _requests.Where(request => request.Value.Since <= round).ToList())
        {
            _requests.Remove(id);
            Trace(id, LogOrder.Of(lines));
        }
    }

    private void Trace(string request, List<LogLine> lines)
    {
        var trace = ActivityTraceId.CreateFromBytes(SHA256.HashData(Encoding.UTF8.GetBytes($"{labId} {request}")).AsSpan(0, 16));
        var spans = new Dictionary<(string Node, string Source), ActivityContext>();
        foreach (var role in lines.GroupBy(line => (line.Node, line.Source)))
        {
            var first = role.First();
            var cause = lines.TakeWhile(line => line != first).LastOrDefault(line => first.Clock is { } clock && line.Clock?.IsKnownTo(clock) == true);
            var parent = cause is null ? new ActivityContext(trace, default, ActivityTraceFlags.Recorded) : spans[(cause.Node, cause.Source)];
            spans[role.Key] = NodeOf(first).Span(first, role.Max(line => line.At), parent);
        }

        lines.ForEach(line => NodeOf(line).Log(line, spans[(line.Node, line.Source)]));
    }

    private OtlpNode NodeOf(LogLine line) => _nodes.GetValueOrDefault(line.Node) ?? (_nodes[line.Node] = new OtlpNode(labId, line.Node, endpoint, Deliveries));
}
