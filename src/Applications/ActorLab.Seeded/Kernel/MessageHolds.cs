namespace ActorLab.Seeded;

/// <summary>Strikes the next messages between nodes. A part that is null matches all.</summary>
/// <param name="Type">The name of a class.</param>
/// <param name="From">A node.</param>
/// <param name="To">A node.</param>
/// <param name="Holds">If not, it drops them.</param>
/// <param name="Count">How many more it strikes; null for all.</param>
public sealed record HoldRule(string? Type, string? From, string? To, bool Holds, int? Count);

/// <summary>A message that a <see cref="HoldRule"/> has struck as it was sent.</summary>
public sealed record StruckHop(int Hop, bool IsHeld);

/// <summary>
/// Holds and drops single messages between simulated processes. A packet is stopped as it reaches its node, so remoting and its
/// heartbeats notice nothing. Whatever Akka would deliver after a held message waits behind it: see <see cref="Act.Lane"/>.
/// </summary>
public sealed class MessageHolds
{
    private readonly HashSet<int> _held = [];
    private readonly HashSet<int> _dropped = [];
    private readonly List<Parked> _parked = [];

    public List<HoldRule> Rules { get; } = [];

    /// <summary>Its reader empties it.</summary>
    public List<StruckHop> Struck { get; } = [];

    public bool AreInForce => _held.Count + Rules.Count > 0;

    public void Hold(int hop) => _held.Add(hop);

    public void Release(int hop)
    {
        _held.Remove(hop);
        DeliverWhatIsFree();
    }

    public void Drop(int hop)
    {
        if (_parked.RemoveAll(parked => parked.Message.Hop == hop) == 0)
        {
            _dropped.Add(hop);
        }

        Release(hop);
    }

    public void EndAll()
    {
        Rules.Clear();
        _held.Clear();
        DeliverWhatIsFree();
    }

    /// <summary>A message of the program's is sent to another node.</summary>
    public void Sends(int hop, string type, string from, string to)
    {
        var place = Rules.FindIndex(rule => type.Equals(rule.Type ?? type, StringComparison.OrdinalIgnoreCase)
            && (rule.From ?? from) == from && (rule.To ?? to) == to);
        if (place < 0)
        {
            return;
        }

        var found = Rules[place] = Rules[place] with { Count = Rules[place].Count - 1 };
        Rules.RemoveAll(rule => rule.Count == 0);
        (found.Holds ? _held : _dropped).Add(hop);
        Struck.Add(new StruckHop(hop, found.Holds));
    }

    /// <summary>The packet of a message has reached the running process.</summary>
    /// <returns>Whether it is taken. Then <paramref name="deliver"/> is called later, or never.</returns>
    public bool Takes(Act message, Action deliver)
    {
        _parked.RemoveAll(parked => parked.Receiver.IsDead);
        if (_dropped.Remove(message.Hop))
        {
            return true;
        }

        var mustWait = _held.Contains(message.Hop) || _parked.Exists(earlier => earlier.Message.Lane == message.Lane);
        if (mustWait)
        {
            _parked.Add(new Parked(message, World.Current.Process, deliver));
        }

        return mustWait;
    }

    /// <summary>Each stays parked until its node takes it, so that no later one gets past it meanwhile.</summary>
    private void DeliverWhatIsFree()
    {
        foreach (var receiver in _parked.Select(parked => parked.Receiver).Distinct().ToList())
        {
            World.Current.Post(receiver, () =>
            {
                var blocked = new HashSet<string?>();
                foreach (var parked in _parked.FindAll(known => known.Receiver == receiver))
                {
                    if (_held.Contains(parked.Message.Hop))
                    {
                        blocked.Add(parked.Message.Lane);
                    }
                    else if (!blocked.Contains(parked.Message.Lane) && _parked.Remove(parked))
                    {
                        parked.Deliver();
                    }
                }
            });
        }
    }

    private sealed record Parked(Act Message, SimulatedProcess Receiver, Action Deliver);
}
