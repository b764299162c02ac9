using System.Runtime.InteropServices;
using Akka.Actor;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorLab.Agent;

// Follows a message from one node to another: into remoting's queue, into a packet, and out of that again.
public sealed partial class MessageRecorder
{
    /// <summary>A packet is its payload after a tag and a length.</summary>
    private const int MaxHeaderBytes = 8;
    private const int MaxUnderWay = 20_000;

    private readonly Dictionary<object, Hop> _queued = new(ReferenceEqualityComparer.Instance);

    /// <summary>By its array of bytes. Where nodes share a process, that is the same at both ends.</summary>
    private readonly Dictionary<object, Hop> _packets = new(ReferenceEqualityComparer.Instance);
    private readonly List<(ReadOnlyMemory<byte> Packet, Hop Hop)> _received = [];

    /// <summary>
    /// Asked about each message from another node, with its hop, receiver and sender. If it says yes, it has taken the message.
    /// </summary>
    public Func<Hop, IActorRef, object, IActorRef?, bool>? Intercept { get; set; }

    /// <summary>Delivers a message that <see cref="Intercept"/> has taken, and now lets pass.</summary>
    public void Deliver(Hop hop, IActorRef to, object message, IActorRef? sender)
    {
        var thread = Thread;
        thread.Arriving = hop;
        to.Tell(message, sender);
        thread.Arriving = null;
    }

    /// <summary>Remoting is about to serialize a message that it had queued.</summary>
    public void Writes(object send) => Thread.Leaving = _queued.GetValueOrDefault(send);

    /// <param name="send">As in <see cref="Writes"/>.</param>
    /// <param name="isDone">If not, remoting will try again.</param>
    public void HasWritten(object send, bool isDone)
    {
        Thread.Leaving = null;
        if (isDone)
        {
            _queued.Remove(send);
        }
    }

    public void Sends(ReadOnlyMemory<byte> packet)
    {
        if (Thread.Leaving is { } hop && ArrayOf(packet) is { } bytes)
        {
            if (_packets.Count == MaxUnderWay)
            {
                _packets.Clear();
            }

            _packets[bytes] = hop;
        }
    }

    public void Receives(ReadOnlyMemory<byte> packet)
    {
        if (ArrayOf(packet) is { } bytes && _packets.Remove(bytes, out var hop))
        {
            Receives(packet, hop);
        }
    }

    /// <summary>The same, where the host knows which hop a packet has. Its message may be <see cref="Glimpse.Unread"/>.</summary>
    public void Receives(ReadOnlyMemory<byte> packet, Hop hop)
    {
        if (_received.Count < MaxUnderWay)
        {
            _received.Add((packet, hop));
        }
    }

    public void Disturbs(ReadOnlyMemory<byte> packet, PacketFate fate)
    {
        if (ArrayOf(packet) is not { } bytes || !_packets.TryGetValue(bytes, out var hop))
        {
            return;
        }

        if (fate != PacketFate.Delayed)
        {
            _packets.Remove(bytes);
        }

        Disturbs(hop, fate);
    }

    public void Disturbs(Hop hop, PacketFate fate)
    {
        if (fate == PacketFate.Delayed)
        {
            Write(HopEvent.Delayed, hop.From, hop);
            return;
        }

        var link = $"the link from {hop.From.Node} to {hop.To.Node}";
        Write(HopEvent.Lost, hop.From, hop, fate == PacketFate.Cut ? $"{link} is cut" : $"{link} has dropped its packet");
    }

    private static byte[]? ArrayOf(ReadOnlyMemory<byte> packet) => MemoryMarshal.TryGetArray(packet, out var bytes) ? bytes.Array : null;

    /// <summary>Remoting queues a message, or gives it up for lack of a connection.</summary>
    private void NoticeRemoting(IActorRef to, object message, MessageClass kind)
    {
        var thread = Thread;
        if (to is DeadLetterActorRef)
        {
            if (_queued.Remove((message as DeadLetter)?.Message ?? message, out var hop))
            {
                var (from, peer) = (hop.From.Node, hop.To.Node);
                Write(HopEvent.Lost, hop.From, hop, host.WhyUnreachable(from, peer) ?? $"{from} had no connection to {peer}");
            }
        }
        else if (kind.IsRemoteSend && thread.Leaving is { } leaving && _queued.Count < MaxUnderWay)
        {
            _queued[message] = leaving;
            thread.Leaving = null;
        }
    }

    /// <summary>Akka logs an exception while it serializes or reads a message.</summary>
    private void NoticeFailedTransfer(RecordedThread thread, Exception cause)
    {
        if (thread.Leaving is { } leaving)
        {
            Write(HopEvent.Lost, leaving.From, leaving, $"{leaving.From.Node} could not send it: {GlimpseReader.Describe(cause)}");
            thread.Leaving = null;
        }
        else if (thread.Arriving is { } arriving)
        {
            Write(HopEvent.Lost, arriving.To, arriving, $"{arriving.To.Node} could not read it: {GlimpseReader.Describe(cause)}");
            thread.Arriving = null;
        }
    }

    private Hop? ArrivalOf(WatchedActor reader, object message)
    {
        if (message is not InboundPayload { Payload: var payload })
        {
            return null;
        }

        for (var place = 0; place < _received.Count; place++)
        {
            var (packet, hop) = _received[place];
            if (packet.Length - payload.Length <= MaxHeaderBytes && hop.To.Node == reader.Place.Node && packet.Span.EndsWith(payload.Span))
            {
                _received.RemoveAt(place);
                return hop;
            }
        }

        return null;
    }

    private bool Arrives(Hop hop, IActorRef to, WatchedActor? receiver, object message, object content, IActorRef? sender)
    {
        if (Intercept?.Invoke(hop, to, message, sender) == true)
        {
            return true;
        }

        if (hop.Message == Glimpse.Unread)
        {
            var target = receiver?.Place ?? QuestionAt(to)?.Hop.From ?? PlaceOf(to, message, isRemote: false);
            hop = hop with { To = target, Message = _glimpses.Of(content, isBrief: !hop.Is(HopTraits.Own)) };
        }

        Write(new MessageStep(host.Now, HopEvent.Arrived, receiver?.Place ?? hop.To, hop));
        Reach(hop, to, receiver, message, content);
        return false;
    }

    private void ForgetTransfersOf(string node)
    {
        _received.RemoveAll(received => received.Hop.To.Node == node);
        foreach (var send in _queued.Where(queued => queued.Value.From.Node == node).ToList())
        {
            _queued.Remove(send.Key);
            Write(HopEvent.Lost, send.Value.From, send.Value, $"{node} ended before it had sent it");
        }
    }
}
