using Akka.Actor;
using Akka.Actor.Internal;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// Reads the live actors of a system without sending them anything. It knows sharding and singletons by their types' names.
/// </summary>
public static class ActorTree
{
    public const string Region = "Akka.Cluster.Sharding.ShardRegion";
    public const string SingletonManager = "Akka.Cluster.Tools.Singleton.ClusterSingletonManager";
    private const int MaxListed = 10_000;

    public static readonly string Shard = AkkaInternals.Shard.TypeName;

    /// <summary>The names of a shard's children that are not entities.</summary>
    public static readonly IReadOnlyList<string> ShardHelpers = [AkkaInternals.RememberedEntitiesActor, "HandOffStopper"];

    /// <summary>A name that is the same on every node, if the actor may live on only one: <c>entity basket/7</c>. Otherwise null.</summary>
    public static string? UniqueName(IActorRef actor) =>
        actor is not IInternalActorRef { Parent: var parent } ? null : TypeOf(parent) switch
        {
            SingletonManager when IsSingleton(actor) => Reported.Singleton + parent.Path.ToStringWithoutAddress(),
            var type when type == Shard && IsEntity(actor) => $"{Reported.Entity}{NameOf(parent.Parent)}/{NameOf(actor)}",
            _ => null,
        };

    /// <summary>
    /// The cluster role to which a singleton manager, a region or a shard is limited; null for none. Each role has singletons and entities
    /// of its own, whatever their names are.
    /// </summary>
    public static string? RoleOf(IActorRef actor)
    {
        // The actor's own fields are gone while it restarts.
        var row = TypeOf(actor) == SingletonManager ? Inspected.ManagerRole : Inspected.RegionRole;
        return CellOf(actor)?.Props.Arguments.Select(argument => row.Peek(argument)).OfType<string>().FirstOrDefault(role => role != "");
    }

    /// <returns>Null if there is no such actor.</returns>
    public static IActorRef? Find(ExtendedActorSystem system, string path)
    {
        IActorRef? actor = system.Provider.RootGuardian;
        foreach (var name in path.Split('/', StringSplitOptions.RemoveEmptyEntries))
        {
            actor = ChildrenOf(actor).FirstOrDefault(child => child.Path.Name == name);
        }

        return actor;
    }

    /// <summary>The entity, if it lives on this node.</summary>
    public static IActorRef? FindEntity(ExtendedActorSystem system, string region, string entity) => HostingRegions(system)
        .Where(actor => NameOf(actor) == region).SelectMany(ChildrenOf)
        .Select(shard => (ChildTableOf(shard)?.GetValueOrDefault(Uri.EscapeDataString(entity)) as ChildRestartStats)?.Child)
        .FirstOrDefault(found => found is not null);

    /// <summary>All actors below one, in no order. Each step costs little, so a caller can spread the walk over time.</summary>
    public static IEnumerable<IActorRef> Unsorted(IActorRef root)
    {
        var open = new Stack<IEnumerator<IActorRef>>([ChildrenOf(root).GetEnumerator()]);
        while (open.TryPeek(out var siblings))
        {
            if (!siblings.MoveNext())
            {
                open.Pop().Dispose();
                continue;
            }

            yield return siblings.Current;
            if (CellOf(siblings.Current)?.ChildrenContainer is not EmptyChildrenContainer)
            {
                open.Push(ChildrenOf(siblings.Current).GetEnumerator());
            }
        }
    }

    /// <returns>Null if there is no such actor.</returns>
    public static List<ActorLine>? Below(ExtendedActorSystem system, string path, int depth)
    {
        var actor = Find(system, path);
        return actor is null ? null : [.. Walk(actor, depth).Take(MaxListed).Select(one => new ActorLine(
            one.Path.ToStringWithoutAddress(), TypeOf(one)?.Split('.')[^1] ?? "",
            ChildrenOf(one).Count(), QueuedFor(one)))];
    }

    public static IEnumerable<IActorRef> All(ExtendedActorSystem system) => Walk(system.Provider.RootGuardian, int.MaxValue);

    /// <summary>The shard regions that can host shards. Akka ends the name of each other one with "Proxy".</summary>
    public static IEnumerable<IActorRef> HostingRegions(ExtendedActorSystem system) =>
        Walk(system.SystemGuardian, depth: 2).Where(IsHostingRegion);

    public static bool IsHostingRegion(IActorRef actor) =>
        TypeOf(actor) == Region && !actor.Path.Name.EndsWith("Proxy", StringComparison.Ordinal);

    /// <summary>An object that Akka replaces whenever the actor gains or loses a child. It is null before the actor has started.</summary>
    public static object? VersionOfChildren(IActorRef actor) => (CellOf(actor) as ActorCell)?.ChildrenContainer;

    public static int QueuedFor(IActorRef actor) => CellOf(actor)?.NumberOfMessages ?? 0;

    public static string? TypeOf(IActorRef? actor) => CellOf(actor)?.Props.Type.FullName;

    /// <summary>The object behind a reference. It is null before the actor has started, and after it has stopped.</summary>
    public static object? InstanceOf(IActorRef? actor) => Inspected.Instance.Peek(CellOf(actor));

    /// <summary>The children by name. It is immutable, so the same table means the same children.</summary>
    public static IReadOnlyDictionary<string, IChildStats>? ChildTableOf(IActorRef actor) =>
        Inspected.Children.Peek(CellOf(actor)?.ChildrenContainer) as IReadOnlyDictionary<string, IChildStats>;

    /// <returns>Null unless it is a live persistent actor.</returns>
    public static bool? IsRecovering(IActorRef? actor) => Inspected.IsRecovering.Peek(InstanceOf(actor)) as bool?;

    /// <inheritdoc cref="IsRecovering"/>
    public static long? LastEventOf(IActorRef? actor) => Inspected.LastEvent.Peek(InstanceOf(actor)) as long?;

    /// <summary>What lives on this node. Entities are counted, and those of the region <paramref name="listed"/> are named.</summary>
    public static Placement PlacementOf(ExtendedActorSystem system, string? listed)
    {
        var regions = new List<RegionLine>();
        var singletons = new List<string>();
        var roles = new Dictionary<string, string>();
        var open = new Stack<IActorRef>([system.Provider.RootGuardian]);
        while (open.TryPop(out var actor))
        {
            if (TypeOf(actor) == Region)
            {
                var shards = ChildrenOf(actor).Where(child => TypeOf(child) == Shard)
                    .Select(shard => LineOf(shard, NameOf(actor) == listed));
                regions.Add(new RegionLine(NameOf(actor), [.. shards]));
                continue;
            }

            if (TypeOf(actor) == SingletonManager && ChildrenOf(actor).Any(IsSingleton))
            {
                singletons.Add(actor.Path.ToStringWithoutAddress());
                if (RoleOf(actor) is { } role)
                {
                    roles[singletons[^1]] = role;
                }
            }

            foreach (var child in ChildrenOf(actor))
            {
                open.Push(child);
            }
        }

        return new Placement(regions, singletons, roles);
    }

    private static ShardLine LineOf(IActorRef shard, bool withNames)
    {
        var entities = ChildrenOf(shard).Where(IsEntity).ToList();
        return new ShardLine(NameOf(shard), entities.Count, withNames ? [.. entities.Take(MaxListed).Select(NameOf)] : []);
    }

    private static IEnumerable<IActorRef> Walk(IActorRef actor, int depth) =>
        (depth == 0 ? [] : ChildrenOf(actor).OrderBy(NameOf, StringComparer.Ordinal).SelectMany(child => Walk(child, depth - 1)))
            .Prepend(actor);

    /// <summary>A manager's own helpers have generated names.</summary>
    public static bool IsSingleton(IActorRef child) => !child.Path.Name.StartsWith('$');

    /// <summary>A shard's store of remembered entities is its child too.</summary>
    private static bool IsEntity(IActorRef child) => child.Path.Name != AkkaInternals.RememberedEntitiesActor;

    public static string NameOf(ActorPath path) => Uri.UnescapeDataString(path.Name);

    private static string NameOf(IActorRef actor) => NameOf(actor.Path);

    private static ICell? CellOf(IActorRef? actor) => (actor as ActorRefWithCell)?.Underlying;

    public static IEnumerable<IActorRef> ChildrenOf(IActorRef? actor) => (actor as ActorRefWithCell)?.Children ?? [];
}

public sealed record ActorLine(string Path, string Type, int Children, int Queued);

/// <summary>What lives on one node.</summary>
/// <param name="Regions">With proxies, which have no shards.</param>
/// <param name="Singletons">The paths of the managers whose singleton runs here.</param>
/// <param name="SingletonRoles">By path, for those that are limited to a cluster role.</param>
public sealed record Placement(List<RegionLine> Regions, List<string> Singletons, Dictionary<string, string> SingletonRoles);

public sealed record RegionLine(string Name, List<ShardLine> Shards);

public sealed record ShardLine(string Id, int Entities, List<string> Names);
