using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Event;
using Akka.Remote;
using Akka.Remote.Transport;

namespace ActorLab.Agent;

/// <summary>
/// Akka's cluster provider, and the agent's way in. Every actor system creates its provider after it has its settings, and before it
/// listens or starts an actor, whether Akka.Hosting builds it or <c>ActorSystem.Create</c>.
/// </summary>
internal class LabProvider(string systemName, Settings settings, EventStream eventStream)
    : GuardedClusterProvider(
        systemName, NodeAgent.Current.Systems.Configure(systemName, settings, ProviderSelection.Cluster.Instance), eventStream),
    IActorRefProvider
{
    private readonly AskWatch _asks = NodeAgent.Current.Watch.Asks;

    public override void Init(ActorSystemImpl system)
    {
        base.Init(system);
        NodeAgent.Current.Attach(system);
    }

    FutureActorRef<T> IActorRefProvider.CreateFutureRef<T>(TaskCompletionSource<T> tcs) => NewPromise(tcs, CreateFutureRef(tcs), _asks);

    protected virtual WatchedPromise<T> NewPromise<T>(TaskCompletionSource<T> result, FutureActorRef<T> plain, AskWatch watch) =>
        new(result, plain.Path, plain.Provider, watch);
}

/// <summary>The same for an actor system that has remoting, but no cluster.</summary>
internal sealed class LabRemoteProvider(string systemName, Settings settings, EventStream eventStream)
    : RemoteActorRefProvider(
        systemName, NodeAgent.Current.Systems.Configure(systemName, settings, ProviderSelection.Remote.Instance), eventStream);

internal sealed class LinkAdapterProvider : ITransportAdapterProvider
{
    public Transport Create(Transport wrappedTransport, ExtendedActorSystem system) =>
        new LinkAdapter(wrappedTransport, NodeAgent.Current.Links);
}
