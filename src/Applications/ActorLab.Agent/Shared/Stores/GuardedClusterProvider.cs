using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Cluster;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>
/// Akka's cluster provider, which asks <see cref="DurableStores"/> before a replicator gets its store. So the program's own
/// settings stay, and Akka still refuses a store's class that the program does not have, as it would in production.
/// </summary>
internal class GuardedClusterProvider(string systemName, Settings settings, EventStream eventStream)
    : ClusterActorRefProvider(systemName, settings, eventStream), IActorRefProvider
{
    IInternalActorRef IActorRefProvider.ActorOf(
        ActorSystemImpl system, Props props, IInternalActorRef supervisor, ActorPath path, bool systemService, Deploy deploy,
        bool lookupDeploy, bool async)
    {
        if (path.Name == AkkaInternals.DurableStoreActor
            && supervisor is ActorRefWithCell { Underlying.Props.Type.FullName: "Akka.DistributedData.Replicator" })
        {
            props = DurableStores.InPlaceOf(props, LabStores.Find());
        }

        return ActorOf(system, props, supervisor, path, systemService, deploy, lookupDeploy, async);
    }
}

/// <summary>The provider of a test's actor systems, whose settings stay as they are.</summary>
internal sealed class TestClusterProvider(string systemName, Settings settings, EventStream eventStream)
    : GuardedClusterProvider(systemName, AkkaSettings.KeepCluster(settings), eventStream);
