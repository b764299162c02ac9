using Google.Protobuf;

namespace ActorLab.Agent;

/// <summary>Reads single fields of remoting's packets. The numbers are those of Akka's WireFormats.proto.</summary>
internal static class AkkaPackets
{
    /// <summary>No heartbeat is longer than this.</summary>
    private const int HeartbeatBytes = 8;

    /// <summary>No packet that only acknowledges is longer than this, unless many system messages were lost.</summary>
    private const int AcknowledgementBytes = 64;

    /// <summary>A hand-over has no contents, so its packet has little more than two actor paths.</summary>
    private const int HandOverBytes = 1_000;

    /// <summary>A payload with the serializer of singletons, 14, and its manifest for <c>HandOverDone</c>, "C".</summary>
    private static ReadOnlySpan<byte> HandOverDone => [0x10, 14, 0x1A, 1, (byte)'C'];

    /// <summary>The port in a handshake, which is instruction.handshakeInfo.origin.port; null for any other packet.</summary>
    public static int? OriginPort(ByteString packet)
    {
        try
        {
            return Find(packet, 2)?.ReadBytes() is { } instruction && Find(instruction, 2)?.ReadBytes() is { } handshake
                && Find(handshake, 1)?.ReadBytes() is { } origin ? Find(origin, 3)?.ReadInt32() : null;
        }
        catch (InvalidProtocolBufferException)
        {
            return null; // Akka refuses it too
        }
    }

    public static bool IsHeartbeat(ByteString packet) => packet.Length is > 0 and <= HeartbeatBytes && !IsPayload(packet);

    /// <summary>Whether it holds a message for an actor.</summary>
    public static bool IsMessage(ByteString packet) => packet.Length > AcknowledgementBytes && IsPayload(packet);

    public static bool IsHandOverDone(ByteString packet) => packet.Length < HandOverBytes && packet.Span.IndexOf(HandOverDone) >= 0;

    /// <summary>Whether it holds a system message. Only those have a number, which is payload.envelope.seq.</summary>
    public static bool IsSystemMessage(ReadOnlyMemory<byte> bytes)
    {
        var packet = UnsafeByteOperations.UnsafeWrap(bytes);
        return IsMessage(packet) && Find(packet, 1)?.ReadBytes() is { } payload && Find(payload, 2)?.ReadBytes() is { } envelope
            && (Find(envelope, 5)?.ReadFixed64() ?? 0) != ulong.MaxValue;
    }

    /// <summary>Whether a system message tells of the end of the actor with this path.</summary>
    public static bool IsEndOf(ReadOnlyMemory<byte> packet, string path) =>
        packet.Span.IndexOf("DeathWatchNotification"u8) >= 0 && packet.Span.IndexOf(System.Text.Encoding.UTF8.GetBytes($"{path}#")) >= 0;

    private static bool IsPayload(ByteString packet) => WireFormat.GetTagFieldNumber(packet[0]) == 1;

    private static CodedInputStream? Find(ByteString message, int field)
    {
        var input = message.CreateCodedInput();
        for (uint tag; (tag = input.ReadTag()) != 0; input.SkipLastField())
        {
            if (WireFormat.GetTagFieldNumber(tag) == field)
            {
                return input;
            }
        }

        return null;
    }
}
