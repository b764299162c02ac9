using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Carries hops between simulated processes. A packet is known again by its bytes, and its receiver learns the hop's id.</summary>
internal sealed class SimulatedPackets(SimulatedMessages host, ActLog log)
{
    /// <summary>Of two equal packets, one that left longer ago than this is taken to have been lost with its connection.</summary>
    private static readonly TimeSpan UsualTrip = TimeSpan.FromSeconds(1);

    /// <summary>The lanes in which a message may still be waiting, in the order in which they were blocked.</summary>
    private readonly List<BlockedLane> _blocked = [];

    /// <summary>Akka keeps the order from one actor to one other. Each Ask is a receiver of its own.</summary>
    public static string LaneOf(Hop hop, string? promise) =>
        $"{hop.From.Path} {hop.From.Node} {hop.From.Id} {hop.To.Node} {hop.To.Path} {(hop.Is(HopTraits.Question) ? "" : promise)}";

    public void Leaves(string peer, ReadOnlyMemory<byte> packet)
    {
        if (host.Thread.Leaving is { } hop)
        {
            var key = KeyOf(peer, packet);
            log.InFlight.TryAdd(key, []);
            log.InFlight[key].Add((log.MessageOf(hop.Id)!, hop.Is(HopTraits.Own)));
        }
    }

    /// <inheritdoc cref="PeerLinks.Postpones"/>
    public bool Postpones(string peer, ReadOnlyMemory<byte> packet, Action deliver)
    {
        var key = HookSwitch.Outside(() => KeyOf(host.Node, packet));
        if (Remove(key) is not { } sent)
        {
            return _blocked.Count > 0 && HookSwitch.Outside(() => AkkaPackets.IsSystemMessage(packet))
                && PostponesSystemMessage(peer, packet, deliver);
        }

        var isTaken = log.Holds!.Takes(sent.Message, () =>
        {
            PutBack();
            deliver();
        });
        if (!isTaken)
        {
            PutBack();
        }
        else if (sent.Message.Lane is { } lane && !_blocked.Exists(known => known.Lane == lane))
        {
            _blocked.Add(new BlockedLane(peer, lane));
        }

        return isTaken;

        void PutBack() => log.InFlight[key] = [sent, .. log.InFlight.GetValueOrDefault(key) ?? []];
    }

    public void Arrives(MessageRecorder recorder, ReadOnlyMemory<byte> packet)
    {
        if (Take(recorder, packet) is { } hop)
        {
            recorder.Receives(packet, hop);
        }
    }

    /// <summary>A fault strikes the packet that this thread has just written, or else one that comes in.</summary>
    public void IsStruck(MessageRecorder recorder, ReadOnlyMemory<byte> packet, PacketFate fate)
    {
        var leaving = host.Thread.Leaving;
        if (leaving is not null && fate != PacketFate.Delayed)
        {
            log.InFlight.GetValueOrDefault(KeyOf(leaving.To.Node, packet))?.RemoveAll(sent => sent.Message.Hop == leaving.Id);
        }

        if ((leaving ?? Take(recorder, packet)) is { } hop)
        {
            recorder.Disturbs(hop, fate);
        }
    }

    private static (string Node, int Packet) KeyOf(string receiver, ReadOnlyMemory<byte> packet)
    {
        var hash = default(HashCode);
        hash.AddBytes(packet.Span);
        return (receiver, hash.ToHashCode());
    }

    /// <summary>
    /// A watcher hears of an actor's end only after that actor's last message. System messages are numbered, so the later ones of that
    /// node wait too: a gap would make remoting ask for them again.
    /// </summary>
    private bool PostponesSystemMessage(string peer, ReadOnlyMemory<byte> packet, Action deliver)
    {
        var waits = 0;
        foreach (var blocked in _blocked.FindAll(known => known.Peer == peer))
        {
            blocked.HasEnded |= blocked.Sender != "" && AkkaPackets.IsEndOf(packet, blocked.Sender);
            if (!blocked.HasEnded)
            {
                continue;
            }

            if (log.Holds!.Takes(new Act(ActKind.Message, "") { Lane = blocked.Lane }, EndWait))
            {
                waits++;
            }
            else
            {
                _blocked.Remove(blocked);
            }
        }

        return waits > 0;

        void EndWait()
        {
            if (--waits == 0)
            {
                deliver();
            }
        }
    }

    private (Act Message, bool IsOwn)? Remove((string Node, int Packet) key)
    {
        if (log.InFlight.GetValueOrDefault(key) is not [_, ..] equal)
        {
            return null;
        }

        var place = Math.Max(0, equal.FindIndex(sent => World.Current.Now - sent.Message.At < UsualTrip));
        var found = equal[place];
        equal.RemoveAt(place);
        if (equal.Count == 0)
        {
            log.InFlight.Remove(key);
        }

        return found;
    }

    /// <returns>This process's stand-in for the sender's hop; null if the packet has no message that was recorded.</returns>
    private Hop? Take(MessageRecorder recorder, ReadOnlyMemory<byte> packet)
    {
        if (Remove(KeyOf(host.Node, packet)) is not var (message, isOwn))
        {
            return null;
        }

        var traits = isOwn ? HopTraits.Remote | HopTraits.Own : HopTraits.Remote;
        return new Hop(message.Hop, 0, host.Now, recorder.CodeOn(message.Node), recorder.CodeOn(host.Node), Glimpse.Unread, traits);
    }

    private sealed record BlockedLane(string Peer, string Lane)
    {
        /// <summary>Its path, with which <see cref="LaneOf"/> begins; empty for code outside the actors.</summary>
        public string Sender => Lane[..Lane.IndexOf(' ')];

        /// <summary>Whether the notice of the sender's end has come.</summary>
        public bool HasEnded { get; set; }
    }
}
