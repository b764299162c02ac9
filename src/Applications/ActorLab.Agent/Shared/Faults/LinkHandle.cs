using System.Diagnostics;
using Akka.Remote.Transport;
using Google.Protobuf;

namespace ActorLab.Agent;

/// <summary>One connection. Its packets leave in order, however long each is held.</summary>
internal sealed class LinkHandle : AssociationHandle, IHandleEventListener
{
    private const int MaxHeld = 100_000;

    private readonly AssociationHandle _inner;
    private readonly PeerLinks _links;
    private readonly Queue<(ByteString? Packet, long Due)> _held = new();
    private readonly bool _isOutbound;
    private IHandleEventListener? _above;
    private PeerLink? _peer;

    /// <param name="inner">The real connection.</param>
    /// <param name="links">The faults.</param>
    /// <param name="peer">Null for an inbound connection, whose first packet says who it is from.</param>
    public LinkHandle(AssociationHandle inner, PeerLinks links, PeerLink? peer)
        : base(inner.LocalAddress, inner.RemoteAddress)
    {
        _inner = inner;
        _links = links;
        _peer = peer;
        _isOutbound = peer is not null;
        ReadHandlerSource.Task.ContinueWith(
            above =>
            {
                _above = above.Result;
                inner.ReadHandlerSource.TrySetResult(this);
            },
            TaskScheduler.Default);
    }

    public void Notify(IHandleEvent ev)
    {
        if (ev is not InboundPayload packet || (_peer ??= _links.At(AkkaPackets.OriginPort(packet.Payload))) is not { } peer)
        {
            _above!.Notify(ev);
        }
        else if (!peer.Admits())
        {
            _links.Struck?.Invoke(packet.Payload.Memory, PacketFate.Cut);
        }
        else if (_links.Postpones?.Invoke(peer.Name, packet.Payload.Memory, () => Receive(peer, packet)) != true)
        {
            Receive(peer, packet);
        }
    }

    public override bool Write(ByteString payload)
    {
        if (_peer is null)
        {
            return Send(payload, TimeSpan.Zero);
        }

        _links.Sending?.Invoke(_peer.Name, payload.Memory);
        if (_peer.Fate() is not { } delay)
        {
            _links.Struck?.Invoke(payload.Memory, _peer.IsMute ? PacketFate.Cut : PacketFate.Dropped);
            return true;
        }

        if (delay > TimeSpan.Zero)
        {
            _links.Struck?.Invoke(payload.Memory, PacketFate.Delayed);
        }

        return Send(payload, delay);
    }

    [Obsolete("Akka calls it through the overload with a reason.")]
    public override void Disassociate() => Send(null, TimeSpan.Zero);

    private void Receive(PeerLink peer, InboundPayload packet)
    {
        _links.Received?.Invoke(peer.Name, packet.Payload.Memory);
        peer.Crossing.Hear(packet.Payload, _isOutbound);
        if (AkkaPackets.IsHandOverDone(packet.Payload))
        {
            AgentEvent.Tell(AgentEventKind.HandedOver, peer.Name);
        }

        _above!.Notify(packet);
    }

    /// <param name="packet">Null closes the connection.</param>
    /// <param name="delay">How long it is held at least.</param>
    /// <returns>False if there is no room, which makes Akka try again later.</returns>
    private bool Send(ByteString? packet, TimeSpan delay)
    {
        lock (_held)
        {
            if (_held.Count == 0 && delay <= TimeSpan.Zero)
            {
                return Pass(packet);
            }

            if (_held.Count >= MaxHeld && packet is not null)
            {
                return false;
            }

            _held.Enqueue((packet, Stopwatch.GetTimestamp() + (long)(delay.TotalSeconds * Stopwatch.Frequency)));
            if (_held.Count == 1)
            {
                _ = Task.Run(Release);
            }

            return true;
        }
    }

    /// <summary>Runs while packets are held. When the last rule is cleared, they leave at once.</summary>
    private async Task Release()
    {
        while (true)
        {
            lock (_held)
            {
                while (_held.TryPeek(out var next) && (next.Due <= Stopwatch.GetTimestamp() || !_peer!.HasRules))
                {
                    Pass(_held.Dequeue().Packet); // a connection that takes nothing is closed
                }

                if (_held.Count == 0)
                {
                    return;
                }
            }

            await Task.Delay(2).ConfigureAwait(false);
        }
    }

    private bool Pass(ByteString? packet)
    {
        if (packet is not null)
        {
            return _inner.Write(packet);
        }

#pragma warning disable CS0618 // the overload with a reason has logged it already
        _inner.Disassociate();
#pragma warning restore CS0618
        return true;
    }
}
