using System.Collections;
using Akka.Actor;
using Akka.Cluster;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>Reads singleton managers and their proxies. The result is null for an actor that cannot be read.</summary>
internal sealed class SingletonReader(UniqueAddress self, Func<Akka.Actor.Address, string> nameOf, NodeHistory? history)
{
    public ManagerView? ReadManager(IActorRef actor, string path, GossipView gossip)
    {
        var manager = ActorTree.InstanceOf(actor);
        if (Inspected.ManagerState.Peek(manager)?.ToString() is not { } state)
        {
            return null;
        }

        var view = new ManagerView(path, state, state != "Younger" && ActorTree.ChildrenOf(actor).Any(ActorTree.IsSingleton))
        {
            Role = ActorTree.RoleOf(actor),
            IsBackingOff = state == "Oldest" && ActorTree.ChildrenOf(actor).Any(IsBackingOff) ? true : null,
            OffersTo = Inspected.NewOldest.Peek(Inspected.ManagerData.Peek(manager)) is UniqueAddress next ? nameOf(next.Address) : null,
        };
        if (Inspected.PreviousOldest.Peek(Inspected.ManagerData.Peek(manager)) is not IEnumerable<UniqueAddress> previous)
        {
            return view;
        }

        var older = previous.Where(node => !node.Equals(self)).ToList();
        if (older.Find(node => Array.Exists(gossip.Members, member => member.Uid == node.Uid)) is { } awaited)
        {
            return view with { WaitsFor = nameOf(awaited.Address) };
        }

        // The manager's timer cannot be read. It was set when the manager heard of the removal, as the history did.
        return older.Max(node => history?.RemovalOf(node.Uid)) is { } removedAt && Inspected.RemovalMargin.Peek(manager) is TimeSpan margin
            ? view with { StartsInMillis = Views.MillisUntil(DateTime.UnixEpoch + TimeSpan.FromMicroseconds(removedAt) + margin) }
            : view;
    }

    public ProxyView? ReadProxy(IActorRef actor)
    {
        var proxy = ActorTree.InstanceOf(actor);
        if (Inspected.ProxyPath.Peek(proxy) is not string[] { Length: > 0 } path || !Inspected.ProxyTarget.Exists)
        {
            return null;
        }

        return new ProxyView(
            "/" + string.Join('/', path, 0, path.Length - 1).Trim('/'),
            (Inspected.ProxyBuffer.Peek(proxy) as ICollection)?.Count,
            Inspected.ProxyTarget.Peek(proxy) is IActorRef target ? nameOf(target.Path.Address) : null)
        {
            Role = Inspected.ProxyRole.Peek(Inspected.ProxySettings.Peek(proxy)) is string { Length: > 0 } role ? role : null,
        };
    }

    private static bool IsBackingOff(IActorRef actor) =>
        ActorTree.InstanceOf(actor) is Akka.Pattern.BackoffSupervisorBase && !ActorTree.ChildrenOf(actor).Any();
}
