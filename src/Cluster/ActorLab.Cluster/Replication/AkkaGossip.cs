using System.Collections.Immutable;
using System.Reflection;
using ActorLab.Cluster.Inspection;
using Akka.DistributedData.Internal;

namespace ActorLab.Cluster.Crdt;

/// <summary>The message in which a replicator sends what another one lacks. Its type is internal to Akka.</summary>
internal static class AkkaGossip
{
    public static bool Is(object message) => message.GetType() == AkkaInternals.NewGossip.Info.DeclaringType;

    public static object Create(IImmutableDictionary<string, DataEnvelope> data, bool sendBack, long? to, long? from) =>
        ((ConstructorInfo)AkkaInternals.NewGossip.Info).Invoke([data, sendBack, to, from]);

    public static IImmutableDictionary<string, DataEnvelope> Data(object gossip) =>
        AkkaInternals.GossipData.Get<IImmutableDictionary<string, DataEnvelope>>(gossip);

    public static bool SendBack(object gossip) => AkkaInternals.GossipSendBack.Get<bool>(gossip);

    public static long? To(object gossip) => AkkaInternals.GossipTo.Get<long?>(gossip);

    public static long? From(object gossip) => AkkaInternals.GossipFrom.Get<long?>(gossip);
}
