using System.Collections.Concurrent;
using System.Text;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>Counts each party's messages, and samples them for the live page. Safe for any thread.</summary>
public sealed class Traffic
{
    /// <summary>As many as the page has symbols for. A program that makes up types must not fill the memory.</summary>
    private const int MaxKinds = 40;

    private const int MaxTextBytes = 2_000;

    private static readonly LiveForm Form = new() { Describe = value => value is JsonObject body ? Brief(body) : null };

    private readonly Dictionary<string, Tally> _tallies;
    private readonly ConcurrentDictionary<string, (string Name, int Place)> _kinds = new(StringComparer.Ordinal);

    public Traffic(Router router)
    {
        _tallies = router.Parties.ToDictionary(party => party.Name, _ => new Tally());
        router.Seen += See;
    }

    /// <summary>The types of messages between nodes, in the order of their first appearance.</summary>
    public IReadOnlyList<string> Kinds => [.. _kinds.Values.OrderBy(kind => kind.Place).Select(kind => kind.Name)];

    /// <summary>A message's type, fit to be shown.</summary>
    public static string NameOf(Message message) => message.Type.Length == 0 ? "(no type)" : SafeText.Escape(message.Type);

    /// <summary>The start of a body, fit to be shown.</summary>
    public static string TextOf(byte[] body) =>
        SafeText.Escape(Encoding.UTF8.GetString(body.AsSpan(0, Math.Min(body.Length, MaxTextBytes))))
        + (body.Length > MaxTextBytes ? $"... ({body.Length:N0} bytes in all)" : "");

    /// <summary>Since the lab began, those of clients and services included. Lost are those of its own that did not arrive.</summary>
    public (long Sent, long Received, long Lost) CountsOf(string node) => _tallies[node].Counts;

    /// <summary>What a node or service did since the last call.</summary>
    public RecentActivity Take(string party) => _tallies[party].Sampler.Take(Form);

    /// <summary>A client's request has ended.</summary>
    public void Ended(Party at, JsonObject request, OperationResult result, long began) =>
        _tallies[at.Name].Sampler.Ended(request, result, began);

    /// <summary>Such as <c>broadcast message=7</c>. The ids that match an answer to its request say nothing to a reader.</summary>
    private static string Brief(JsonObject body)
    {
        try
        {
            return string.Join(' ', body.Where(field => field.Key is not ("type" or "msg_id" or "in_reply_to"))
                .Select(field => $"{field.Key}={JsonSerializer.Serialize(field.Value, Bodies.Options)}").Prepend($"{body["type"]}"));
        }
        catch (Exception e) when (e is InvalidOperationException or JsonException)
        {
            return "(not valid Unicode)";
        }
    }

    private void See(TraceKind kind, Message message)
    {
        var sender = _tallies.GetValueOrDefault(message.From.Name);
        (kind == TraceKind.Deliver ? _tallies.GetValueOrDefault(message.To.Name) : sender)?.Count(kind);
        if (message.IsBetweenNodes && KindOf(message) is var name && kind is TraceKind.Deliver or TraceKind.Drop
            && sender!.Sampler.IsWatched)
        {
            sender.Sampler.Sent(new SeenMessage(message.To.Name, name, kind == TraceKind.Drop, 0));
        }
    }

    private string KindOf(Message message) => _kinds.TryGetValue(message.Type, out var known) ? known.Name
        : _kinds.Count < MaxKinds ? _kinds.GetOrAdd(message.Type, (NameOf(message), _kinds.Count)).Name
        : "(other types)";

    private sealed class Tally
    {
        private long _sent, _received, _lost;

        public ActivitySampler Sampler { get; } = new();

        public (long, long, long) Counts => (Interlocked.Read(ref _sent), Interlocked.Read(ref _received), Interlocked.Read(ref _lost));

        public void Count(TraceKind kind) => _ = kind switch
        {
            TraceKind.Send => Interlocked.Increment(ref _sent),
            TraceKind.Deliver => Interlocked.Increment(ref _received),
            TraceKind.Drop => Interlocked.Increment(ref _lost),
            _ => 0,
        };
    }
}
