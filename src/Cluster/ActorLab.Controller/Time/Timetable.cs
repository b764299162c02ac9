using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>A message on its way while time is held.</summary>
/// <param name="Id">What users call it.</param>
/// <param name="Message">Which it is.</param>
/// <param name="Left">When it was sent.</param>
/// <param name="Due">When it arrives.</param>
public sealed record Flight(long Id, SlowMessage Message, long Left, long Due)
{
    /// <summary>The receiver's own node for what no role sent, such as an answer of the entities' journal.</summary>
    public NodeId From { get; } = MessageKey.AddressOf(Message.Key.From).Node is var node && node != Address.Outside.Node
        ? node
        : MessageKey.AddressOf(Message.To).Node;

    public NodeId To { get; } = MessageKey.AddressOf(Message.To).Node;

    public bool IsOnLink => From != To;

    public bool IsLost => Message.LostTo is not null;
}

/// <summary>The arrival of a message, or the expiry of a timer.</summary>
public sealed record NextEvent(long Due, Flight? Flight, ArmedTimer? Timer);

/// <summary>
/// What is going to happen in a scenario whose time is held, and when. The nodes say which messages wait and which timers are armed; this
/// gives each message its time of arrival. Times are microseconds on the scenario's clock.
/// </summary>
public sealed class Timetable(Random random)
{
    /// <summary>
    /// Real links take a fraction of a millisecond, which nobody could follow. These are long enough, and short beside timers.
    /// </summary>
    public const int MinLatency = 10_000, MaxLatency = 20_000, LocalLatency = 3_000;

    private const int MaxAnnounced = 10_000;

    private readonly List<Flight> _flights = [];
    private readonly Dictionary<MessageKey, SlowMessage> _announced = [];
    private readonly SortedDictionary<NodeId, IReadOnlyList<ArmedTimer>> _timers = [];
    private readonly Dictionary<(NodeId From, NodeId To), long> _lastInOrder = [];
    private long _ids;

    /// <summary>How many messages have been found at gates.</summary>
    public long Arrivals { get; private set; }

    public IEnumerable<Flight> Flights => _flights.OrderBy(flight => flight.Due);

    public IEnumerable<ArmedTimer> Timers => _timers.Values.SelectMany(timers => timers);

    /// <summary>Notes what a sender says of a message. One that is lost is shown on its way too, but is not an event.</summary>
    public void Announce(SlowMessage message, long now)
    {
        if (message.LostTo is not null)
        {
            Add(message, now);
            return;
        }

        if (_announced.Count == MaxAnnounced)
        {
            _announced.Clear(); // most of them never arrived
        }

        _announced[message.Key] = message;
    }

    /// <summary>Takes what a node says as the truth about its gates and timers.</summary>
    public void See(NodeId node, IEnumerable<SlowMessage> held, IReadOnlyList<ArmedTimer> timers, long now)
    {
        _timers[node] = timers;
        var unmatched = _flights.Where(flight => flight.To == node && !flight.IsLost).GroupBy(flight => flight.Message.Key)
            .ToDictionary(copies => copies.Key, copies => new Queue<Flight>(copies));
        foreach (var message in held)
        {
            if (unmatched.GetValueOrDefault(message.Key)?.TryDequeue(out _) != true)
            {
                Arrivals++;
                Add(_announced.Remove(message.Key, out var told) ? told : message, now);
            }
        }

        var gone = unmatched.Values.SelectMany(copies => copies).Select(flight => flight.Id).ToHashSet();
        _flights.RemoveAll(flight => gone.Contains(flight.Id) || (flight.IsLost && flight.Due <= now));
    }

    public void Remove(Flight flight) => _flights.Remove(flight);

    /// <summary>The earliest event at a node that can act; a message comes before a timer. Null if nothing waits.</summary>
    public NextEvent? Next(Func<NodeId, bool> canAct) =>
        _flights.Where(flight => !flight.IsLost && canAct(flight.To)).Select(flight => new NextEvent(flight.Due, flight, null))
            .Concat(
            _timers.Where(node => canAct(node.Key)).SelectMany(node => node.Value).Select(timer => new NextEvent(timer.Due, null, timer)))
            .MinBy(next => next.Due);

    /// <summary>Links keep their order, unless a rule lets a message overtake.</summary>
    private void Add(SlowMessage message, long now)
    {
        var flight = new Flight(++_ids, message, now, now);
        var due = now + message.Delay + (flight.IsOnLink ? random.Next(MinLatency, MaxLatency) : LocalLatency);
        if (!message.Overtakes && !flight.IsLost)
        {
            var link = (flight.From, flight.To);
            _lastInOrder[link] = due = Math.Max(due, _lastInOrder.GetValueOrDefault(link));
        }

        _flights.Add(flight with { Due = due });
    }
}
