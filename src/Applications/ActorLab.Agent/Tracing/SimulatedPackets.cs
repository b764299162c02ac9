using ActorLab.Seeded;

namespace ActorLab.Agent;

/// <summary>Carries hops between simulated processes. A packet is known again by its bytes, and its receiver learns the hop's id.</summary>
internal sealed class SimulatedPackets(SimulatedMessages host, ActLog log)
{
    /// <summary>Of two equal packets, one that left longer ago than this is taken to have been lost with its connection.</summary>
    private static readonly TimeSpan UsualTrip = TimeSpan.FromSeconds(1);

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
    public bool Postpones(ReadOnlyMemory<byte> packet, Action deliver)
    {
        var key = HookSwitch.Outside(() => KeyOf(host.Node, packet));
        if (Remove(key) is not { } sent)
        {
            return false;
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
}
