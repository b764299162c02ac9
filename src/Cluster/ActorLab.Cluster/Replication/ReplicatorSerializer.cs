using System.Collections.Immutable;
using Akka.Actor;
using Akka.DistributedData.Internal;
using Akka.DistributedData.Serialization;
using Akka.Event;
using Akka.Serialization;

namespace ActorLab.Cluster.Crdt;

/// <summary>
/// Akka's serializer of what replicators say to each other, with gossip that fits into a frame. Akka puts all data in which two
/// replicas differ into one message, and remoting drops a message that is too large: a node that starts again would get nothing, time
/// after time. Here a message takes some of them; the others differ still in the next round.
/// </summary>
internal sealed class ReplicatorSerializer(ExtendedActorSystem system) : SerializerWithStringManifest(system)
{
    /// <summary>Of the data in one gossip: small enough that what roles say need not wait long for the link.</summary>
    internal const long MaxWeight = 1 << 20;

    private static readonly TimeSpan LogEach = TimeSpan.FromMinutes(1);

    private readonly ReplicatorMessageSerializer _akka = new(system);
    private readonly Lazy<QuietLog> _log = new(() => new QuietLog(Logging.GetLogger(system, "ActorLab.Crdt"), LogEach));
    private readonly long _frame = system.Settings.Config.GetByteSize("akka.remote.dot-netty.tcp.maximum-frame-size") ?? long.MaxValue;

    public override int Identifier => 12; // as Akka's

    public override string Manifest(object o) => _akka.Manifest(o);

    public override byte[] ToBinary(object obj)
    {
        var message = AkkaGossip.Is(obj) ? Part(obj) : obj;
        var bytes = _akka.ToBinary(message);
        if (bytes.Length > _frame)
        {
            _log.Value.Warning(
                $"Replicated data cannot be sent, and other nodes lack the latest changes: {NameOf(message)}",
                $"{bytes.Length} bytes are more than the {_frame} of a message. Remove some of what it holds.");
        }

        return bytes;
    }

    public override object FromBinary(byte[] bytes, string manifest) => _akka.FromBinary(bytes, manifest);

    private static object Part(object gossip)
    {
        var all = AkkaGossip.Data(gossip);
        var part = Part(all);
        return part.Count == all.Count
            ? gossip
            : AkkaGossip.Create(part, AkkaGossip.SendBack(gossip), AkkaGossip.To(gossip), AkkaGossip.From(gossip));
    }

    /// <summary>
    /// In another order each time, so that data that change all the time keep none of the others back. What is too large for a part goes
    /// alone.
    /// </summary>
    internal static IImmutableDictionary<string, DataEnvelope> Part(IImmutableDictionary<string, DataEnvelope> all)
    {
        var entries = all.ToArray();
        Random.Shared.Shuffle(entries);
        var part = ImmutableDictionary.CreateBuilder<string, DataEnvelope>();
        var room = MaxWeight;
        foreach (var (key, envelope) in entries)
        {
            var weight = DataWeight.Of(envelope.Data);
            if (part.Count == 0 || weight <= room)
            {
                part.Add(key, envelope);
                room -= weight;
            }
        }

        return part.Count == all.Count ? all : part.ToImmutable();
    }

    private static string NameOf(object message) =>
        AkkaGossip.Is(message) ? string.Join(", ", AkkaGossip.Data(message).Keys) : message.GetType().Name;
}
