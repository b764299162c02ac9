using System.Collections.Concurrent;
using System.Text;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>
/// The network between nodes, services and clients. As in Maelstrom, a message meets a cut when it is due, and clients and services are
/// never cut off. Safe for any thread.
/// </summary>
/// <remarks>
/// Each pipe of a program has a thread, so a blocked one holds up nobody else. Inboxes are bounded, without back pressure, which would
/// deadlock two nodes that write before they read. Texts are kept in large arrays, because many long-lived objects would add pauses of
/// the collector to the latencies.
/// </remarks>
public sealed class Router(Latency latency, long seed)
{
    public const string LinkIsCut = "the link is cut";

    /// <summary>What may wait for all receivers together.</summary>
    public const long MaxWaitingBytes = 128 << 20;

    /// <summary>An inbox with less than this is not the reason for a lack of room.</summary>
    private const long SmallInboxBytes = 256 << 10;

    private readonly Lock _gate = new();
    private readonly ConcurrentDictionary<string, Party> _parties = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<Party, Inbox> _inboxes = [];
    private readonly Dictionary<(Party From, Party To), Route> _routes = [];
    private readonly Dictionary<string, long> _earlierHits = [];
    private Inbox[] _all = [];
    private FaultPlan _plan = FaultPlan.None;
    private NetCounts _counts;
    private long _ids;

    /// <summary>Told of each message when it is sent, delivered, repeated or dropped. It must be quick.</summary>
    public event Action<TraceKind, Message>? Seen;

    /// <summary>Told of a message that was dropped because too many were waiting for its receiver.</summary>
    public event Action<Message>? Overflowed;

    /// <summary>The name that link rules know these messages by.</summary>
    public string Scenario { get; init; } = "";

    /// <summary>
    /// Asked of each message between nodes that is due and not cut. If it returns true, it has taken the message, and calls
    /// <see cref="Release"/> or <see cref="Drop"/> later.
    /// </summary>
    public Func<Message, bool>? Holds { get; set; }

    public Journal Journal { get; } = new();

    public Lateness Lateness { get; } = new();

    public NetCounts Counts
    {
        get
        {
            lock (_gate)
            {
                return _counts;
            }
        }
    }

    /// <summary>What each rule in force has seen and struck, link by link.</summary>
    public List<(Link Link, LinkCount Count)> RuleCounts
    {
        get
        {
            lock (_gate)
            {
                return [.. _routes.Values.SelectMany(route => route.Fates.Counts, (route, count) => (route.Link, count))];
            }
        }
    }

    /// <summary>See <see cref="NodeFacts.Hits"/>.</summary>
    public Map<string, long> Hits
    {
        get
        {
            lock (_gate)
            {
                return RuleCounts.Aggregate(
                    _earlierHits.ToMap(pair => pair.Key, pair => pair.Value),
                    (all, one) => all.Set(one.Count.Rule, all.FindOr(one.Count.Rule, 0) + one.Count.Hit));
            }
        }
    }

    public IEnumerable<Party> Parties => _parties.Values;

    public Party? Find(string name) => _parties.GetValueOrDefault(name);

    /// <summary>Makes a name known. Messages for a node or a service wait from now on.</summary>
    public Party Add(string name, PartyKind kind) => _parties.GetOrAdd(name, _ =>
    {
        var party = new Party(name, kind);
        if (kind != PartyKind.Client)
        {
            Open(party);
        }

        return party;
    });

    /// <summary>Puts cuts and rules in force.</summary>
    public void Obey(FaultPlan plan)
    {
        lock (_gate)
        {
            if (plan.Version < _plan.Version)
            {
                return;
            }

            var before = Hits;
            _plan = plan;
            foreach (var route in _routes.Values)
            {
                route.Fates.Obey(RulesOf(route.Link));
            }

            // A rule that is gone takes its counts with it.
            var after = Hits;
            foreach (var (rule, hits) in before)
            {
                _earlierHits[rule] = _earlierHits.GetValueOrDefault(rule) + hits - after.FindOr(rule, 0);
            }
        }
    }

    /// <summary>A message to a client has arrived when this returns.</summary>
    /// <param name="from">Who sends it.</param>
    /// <param name="source">Under whose name.</param>
    /// <param name="to">The receiver.</param>
    /// <param name="type">That of the body.</param>
    /// <param name="body">JSON.</param>
    /// <param name="isFirst">It goes before all that wait.</param>
    public void Send(Party from, Party source, Party to, string type, byte[] body, bool isFirst = false)
    {
        var (now, fate) = (TraceRing.Now, default(LinkFate));
        var (due, dueAgain) = (isFirst ? 0 : now, now);
        Message message;
        lock (_gate)
        {
            message = new Message(_ids++, from, source, to, type, body);
            _counts = message.IsOfClient
                ? _counts with { ClientsSent = _counts.ClientsSent + 1 }
                : _counts with { ServersSent = _counts.ServersSent + 1 };
            if (from.Kind != PartyKind.Client && to.Kind != PartyKind.Client && RouteOf(from, to) is var route)
            {
                fate = message.IsBetweenNodes ? route.Fates.Next(Scenario, type, body.Length, now) : default;
                due = message.IsOfClient ? now + fate.Delay : route.Due(now, fate.Delay, fate.Overtakes);
                dueAgain = fate.IsRepeated ? route.Due(now, fate.AgainDelay, fate.Overtakes) : now;
            }
        }

        Tell(TraceKind.Send, message, body);
        if (to.Kind == PartyKind.Client)
        {
            Arrive(message);
        }
        else if ((fate.LostTo ?? fate.DamagedBy) is { } rule)
        {
            Drop(message, $"rule {rule} struck it"); // a checksum would refuse a damaged one
        }
        else
        {
            Put(new Parcel(message, due));
            if (fate.IsRepeated)
            {
                Tell(TraceKind.Duplicate, message, []);
                Put(new Parcel(message, dueAgain));
            }
        }
    }

    /// <summary>Delivers a message that was held, before all that came after it. Twice delivers it twice.</summary>
    public void Release(Message message) => Put(new Parcel(message, Due: 0, WasHeld: true));

    public void Drop(Message message, string why) => Tell(TraceKind.Drop, message, Encoding.UTF8.GetBytes(why));

    /// <summary>Hands a receiver its messages on this thread, until <see cref="Close"/>.</summary>
    /// <param name="inbox">From <see cref="Open"/>.</param>
    /// <param name="take">Gets each message that is due.</param>
    /// <param name="flush">Called when no more are due.</param>
    public void Serve(Inbox inbox, Action<Message> take, Action flush)
    {
        while (inbox.Wait())
        {
            while (inbox.TakeDue() is var (message, due, wasHeld))
            {
                if (Passes(message, wasHeld))
                {
                    Arrive(message);
                    Lateness.Add(due == 0 ? 0 : TraceRing.Now - due);
                    take(message);
                }
            }

            flush();
        }
    }

    /// <summary>The inbox of a node or service: an empty one if the last was closed.</summary>
    public Inbox Open(Party party)
    {
        lock (_gate)
        {
            var inbox = _inboxes.GetOrAdd(party, _ => new Inbox());
            _all = [.. _inboxes.Values];
            return inbox;
        }
    }

    /// <summary>What waits for it is lost, and so is all that is sent to it until it is opened again.</summary>
    public void Close(Party party)
    {
        if (_inboxes.TryRemove(party, out var inbox))
        {
            inbox.Close().ForEach(message => Drop(message, $"{party} went down"));
        }
    }

    private bool Passes(Message message, bool wasHeld)
    {
        if (!message.IsBetweenNodes)
        {
            return true;
        }

        if (_plan.IsCut(new NodeId(message.From.Name), new NodeId(message.To.Name)))
        {
            lock (_gate)
            {
                _earlierHits[NodeFacts.Cuts] = _earlierHits.GetValueOrDefault(NodeFacts.Cuts) + 1;
            }

            Drop(message, LinkIsCut);
            return false;
        }

        return wasHeld || Holds?.Invoke(message) != true;
    }

    private void Put(Parcel parcel)
    {
        var (message, inbox) = (parcel.Message, _inboxes.GetValueOrDefault(parcel.Message.To));
        if (inbox is { Bytes: > SmallInboxBytes } && _all.Sum(one => one.Bytes) > MaxWaitingBytes)
        {
            Drop(message, $"too many messages wait for {message.To}");
            Overflowed?.Invoke(message);
        }
        else if (inbox?.Put(parcel) != true)
        {
            Drop(message, $"{message.To} is down");
        }
    }

    private void Arrive(Message message)
    {
        lock (_gate)
        {
            _counts = message.IsOfClient
                ? _counts with { ClientsReceived = _counts.ClientsReceived + 1 }
                : _counts with { ServersReceived = _counts.ServersReceived + 1 };
        }

        Tell(TraceKind.Deliver, message, []);
    }

    private void Tell(TraceKind kind, Message message, ReadOnlySpan<byte> text)
    {
        Journal.Add(kind, message.From, message.To, message.Id, text, kind == TraceKind.Send ? message.Type : null);
        Seen?.Invoke(kind, message);
    }

    private Route RouteOf(Party from, Party to)
    {
        if (!_routes.TryGetValue((from, to), out var route))
        {
            route = _routes[(from, to)] = new Route(from, to, latency, seed);
            route.Fates.Obey(RulesOf(route.Link));
        }

        return route;
    }

    private Seq<LinkRule> RulesOf(Link link) =>
        link.From != link.To && Find(link.From.Name)!.Kind == PartyKind.Node && Find(link.To.Name)!.Kind == PartyKind.Node
            ? [.. _plan.RulesFor(link.From, link.To).Select(rule => rule.Seed == 0 ? rule with { Seed = seed } : rule)]
            : [];
}
