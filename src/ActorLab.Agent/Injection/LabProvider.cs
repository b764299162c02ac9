using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Cluster;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>
/// Akka's cluster provider, and the agent's way in. Every actor system creates its provider after it has its settings, and before it
/// listens or starts an actor, whether Akka.Hosting builds it or <c>ActorSystem.Create</c>.
/// </summary>
internal sealed class LabProvider(string systemName, Settings settings, EventStream eventStream)
    : ClusterActorRefProvider(systemName, NodeAgent.Current.Configure(systemName, settings), eventStream)
{
    public override void Init(ActorSystemImpl system)
    {
        base.Init(system);
        NodeAgent.Current.Attach(system);
    }
}

/// <summary>Takes the place of the providers without a cluster.</summary>
internal sealed class RefusingProvider(string systemName, Settings settings, EventStream eventStream)
    : ClusterActorRefProvider(Refuse(systemName), settings, eventStream)
{
    private static string Refuse(string system)
    {
        AgentEvent.Refuse($"Its actor system {system} has no cluster: call WithClustering, or set akka.actor.provider = cluster.");
        return system;
    }
}
