using System.Buffers.Binary;
using System.Collections;
using System.Security.Cryptography;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Dispatch.SysMsg;
using Akka.Event;
using Akka.Remote.Transport;

namespace ActorLab.Agent;

// Remoting between real processes. The sender notes the hash of the packet in which a hop has left. The receiver makes a hop of its own
// for what it reads, and notes the same hash. The lab joins the two. No byte of a packet is changed.
public sealed partial class MessageRecorder
{
    /// <summary>By message, the program's hops that remoting has queued and not written.</summary>
    private readonly Dictionary<object, List<Hop>> _departures = new(ReferenceEqualityComparer.Instance);

    /// <summary>By reader, the hash of the packet in its hand, until that is seen to reach somebody.</summary>
    private readonly Dictionary<ActorCell, long> _reading = [];
    private long _arrivingPacket;

    /// <summary>Remoting hands a packet to the transport.</summary>
    public void WritesPacket(ReadOnlyMemory<byte> packet)
    {
        var hop = Thread.Leaving = TakeHopBeingWritten();
        if (hop is not null)
        {
            Outbox!.Add(new MessageStep(Reported.Now, HopEvent.Noted, hop.From, hop), HashOf(PayloadOf(packet.Span)), isNotice: true);
        }
    }

    /// <summary>A fault strikes the packet that this thread has just written, or one that comes in on a thread of the transport.</summary>
    public void StrikesPacket(ReadOnlyMemory<byte> packet, PacketFate fate)
    {
        var hash = HashOf(PayloadOf(packet.Span));
        if (InternalCurrentActorCellKeeper.Current is null)
        {
            ExportFate(hash, HopEvent.Lost, $"the link to {host.Node} is cut");
        }
        else if (Thread.Leaving is { } hop)
        {
            var link = $"the link from {hop.From.Node} to {hop.To.Node}";
            var step = fate == PacketFate.Delayed ? new MessageStep(Reported.Now, HopEvent.Delayed, hop.From, hop)
                : new MessageStep(Reported.Now, HopEvent.Lost, hop.From, hop)
                {
                    Text = fate == PacketFate.Cut ? $"{link} is cut" : $"{link} has dropped its packet",
                };
            Outbox!.Add(step, hash);
        }
    }

    /// <summary>A packet is its payload after a tag and a length, whose last byte is below 128.</summary>
    private static ReadOnlySpan<byte> PayloadOf(ReadOnlySpan<byte> packet) =>
        packet.Length < 2 ? packet : packet[(packet[1..].IndexOfAnyInRange((byte)0, (byte)127) + 2)..];

    private static long HashOf(ReadOnlySpan<byte> payload) => BinaryPrimitives.ReadInt64LittleEndian(SHA256.HashData(payload)) | 1;

    private static object? FirstIn(object? buffer) => (buffer as IEnumerable)?.Cast<object>().FirstOrDefault();

    private void ExportFate(long packet, HopEvent what, string text) =>
        Outbox!.Add(new MessageStep(Reported.Now, what, _actors.CodeOn(host.Node!), null) { Text = text }, packet);

    /// <summary>A Tell to another node puts an envelope into the mailbox of remoting's manager, which hands that on to a writer.</summary>
    private void QueuesForRemoting(IActorRef receiver, Envelope envelope)
    {
        if (receiver.Path.Name != "endpointManager" || Running(Thread)?.Kind == PlaceKind.Plumbing
            || AkkaInternals.RemoteMessage.Peek(envelope.Message) is not ({ } message and not ISystemMessage)
            || Inspected.RemoteRecipient.Peek(envelope.Message) is not IActorRef to
            || Tells(to, message, envelope.Sender) is not { Step.Hop: { } hop })
        {
            return;
        }

        if (_departures.Count == MaxUnderWay)
        {
            _departures.Clear();
        }

        _departures.TryAdd(message, []);
        _departures[message].Add(hop);
    }

    /// <summary>A writer has the message in hand, or else works off its buffers.</summary>
    private Hop? TakeHopBeingWritten()
    {
        if (_departures.Count == 0 || InternalCurrentActorCellKeeper.Current is not { CurrentMessage: { } current } cell
            || Inspected.Instance.Peek(cell) is not { } writer || Inspected.WriterBuffer.Peek(writer) is not { } buffer)
        {
            return null;
        }

        return TakeDeparture(ClassOf(current).IsRemoteSend ? current : FirstIn(Inspected.UrgentBuffer.Peek(writer)) ?? FirstIn(buffer));
    }

    private Hop? TakeDeparture(object? send) =>
        TakeDeparture(AkkaInternals.RemoteMessage.Peek(send), (Inspected.RemoteRecipient.Peek(send) as IActorRef)?.Path.Address);

    private Hop? TakeDeparture(object? message, Address? peer)
    {
        if (message is null || peer is null || !_departures.TryGetValue(message, out var hops))
        {
            return null;
        }

        var node = host.NodeOf(peer);
        var place = hops.FindIndex(hop => hop.To.Node == node);
        if (place < 0)
        {
            return null;
        }

        var taken = hops[place];
        hops.RemoveAt(place);
        if (hops.Count == 0)
        {
            _departures.Remove(message);
        }

        return taken;
    }

    /// <returns>Whether the dead letter comes from the sending side of remoting.</returns>
    private bool GivesUpSending(AllDeadLetters letter)
    {
        if (Running(Thread) is not { Kind: PlaceKind.Plumbing, IsReader: false, Cell: { } cell } actor)
        {
            return false;
        }

        var send = ClassOf(letter.Message).IsRemoteSend ? letter.Message : cell.CurrentMessage;
        var hop = ReferenceEquals(AkkaInternals.RemoteMessage.Peek(send), letter.Message) || ReferenceEquals(send, letter.Message)
            ? TakeDeparture(send)
            : TakeDeparture(letter.Message, Inspected.EndpointPeer.Peek(InstanceOf(actor)) as Address ?? letter.Recipient?.Path.Address);
        if (hop is not null)
        {
            var (from, peer) = (hop.From.Node, hop.To.Node);
            Write(HopEvent.Lost, hop.From, hop, host.WhyUnreachable(from, peer) ?? $"{from} had no connection to {peer}");
        }

        return true;
    }

    /// <summary>Akka logs an exception, perhaps while it serializes or reads a message.</summary>
    private void FailsInRemoting(Exception cause)
    {
        if (InternalCurrentActorCellKeeper.Current is { } cell && _reading.Remove(cell, out var packet))
        {
            ExportFate(packet, HopEvent.Lost, $"{host.Node} could not read it: {GlimpseReader.Describe(cause)}");
        }
        else if (TakeHopBeingWritten() is { } hop)
        {
            Write(HopEvent.Lost, hop.From, hop, $"{host.Node} could not send it: {GlimpseReader.Describe(cause)}");
        }
    }

    private void ReadsPacket(ActorCell cell, object message)
    {
        if (message is InboundPayload { Payload: var payload } && ActorOf(cell, Thread).IsReader)
        {
            _reading[cell] = HashOf(payload.Span);
        }
    }

    private void EndReading(ActorCell reader)
    {
        if (_reading.Remove(reader, out var packet))
        {
            ExportFate(packet, HopEvent.Unseen, $"{host.Node} has read it, and it went where it cannot be seen on processes");
        }
    }

    /// <returns>Null unless a reader delivers it.</returns>
    private Hop? ArrivalIn(ActorCell cell, IActorRef to, object message)
    {
        var reader = ActorOf(cell, Thread);
        if (!reader.IsReader)
        {
            return null;
        }

        var receiver = to is ActorRefWithCell local ? _actors.Of(local) : null;
        var content = ContentOf(message);
        var kind = ClassOf(content);
        var question = receiver is null ? QuestionAt(to) : null;
        var isOwn = receiver?.Kind != PlaceKind.Plumbing && !ClassOf(message).IsNoise
            && (kind.IsOfProgram || kind.IsOfDotNet || receiver?.Kind == PlaceKind.Own || question?.Hop.Is(HopTraits.Own) == true);

        // A selection with a wildcard reaches several actors. Only the first is joined to the sender's hop.
        _arrivingPacket = isOwn && _reading.Remove(cell, out var packet) ? packet : 0;
        var peer = Inspected.EndpointPeer.Peek(InstanceOf(reader)) is Address address ? host.NodeOf(address) : "another node";
        var target = receiver?.Place ?? question?.Hop.From ?? PlaceOf(to, message, isRemote: false);
        var traits = isOwn ? HopTraits.Remote | HopTraits.Own : HopTraits.Remote;
        return new Hop(NextHop(), 0, Reported.Now, UnseenOn(peer), target, _glimpses.Of(content), traits)
        {
            Answers = question?.Hop.Id ?? 0,
        };
    }
}
