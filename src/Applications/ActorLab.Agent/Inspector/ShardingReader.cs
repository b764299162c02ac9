using System.Collections.Immutable;
using System.Runtime.CompilerServices;
using Akka.Actor;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// Reads shard regions and coordinators. The work grows with the shards, and not with the entities. The result is null for an actor that
/// cannot be read.
/// </summary>
internal sealed class ShardingReader(Func<Akka.Actor.Address, string> nameOf)
{
    private const int MaxShards = 100;
    private const int MaxNames = 3;
    private const int MaxNameLength = 100;

    /// <summary>By the shard's table of children.</summary>
    private readonly ConditionalWeakTable<object, ShardView> _shards = [];

    public RegionView? ReadRegion(IActorRef actor, RegionView[] earlier)
    {
        var region = ActorTree.InstanceOf(actor);
        if (Inspected.RegionName.Peek(region) is not string name || !Inspected.RegionCoordinator.Exists || !Inspected.EntityProps.Exists)
        {
            return null;
        }

        var shards = new List<ShardView>();
        var entities = 0;
        foreach (var child in ActorTree.ChildrenOf(actor))
        {
            if (ActorTree.TypeOf(child) == ActorTree.Shard && Inspected.Children.Exists)
            {
                shards.Add(ReadShard(child));
                entities += shards[^1].Entities;
            }
        }

        shards.Sort((a, b) => Views.CompareNames(a.Id, b.Id));
        var listed = Views.Reuse(Array.Find(earlier, view => view.Name == name)?.Shards, shards[..Math.Min(shards.Count, MaxShards)]);
        return new RegionView(name, Inspected.EntityProps.Peek(region) is null, shards.Count, entities, listed)
        {
            Role = ActorTree.RoleOf(actor),
            Coordinator = Inspected.RegionCoordinator.Peek(region) is IActorRef coordinator ? nameOf(coordinator.Path.Address) : null,
            Buffered = Inspected.BufferedCount.Peek(Inspected.RegionBuffers.Peek(region)) as int?,
        };
    }

    public CoordinatorView? ReadCoordinator(IActorRef actor, CoordinatorView[] earlier)
    {
        var instance = ActorTree.InstanceOf(actor);
        var coordinator = Inspected.ReplicatedCoordinator.Peek(instance) ?? Inspected.PersistentCoordinator.Peek(instance);
        var state = Inspected.CoordinatorState.Peek(coordinator);
        if (Inspected.CoordinatorName.Peek(coordinator) is not string name
            || Inspected.MovingShards.Peek(coordinator) is not ImmutableDictionary<string, ImmutableHashSet<IActorRef>> moving
            || Inspected.EndedRegions.Peek(coordinator) is not ImmutableHashSet<IActorRef> ended
            || Inspected.Allocations.Peek(state) is not IImmutableDictionary<IActorRef, IImmutableList<string>> regions)
        {
            return null;
        }

        var allocations = new List<Allocation>();
        foreach (var (region, shards) in regions)
        {
            allocations.Add(new Allocation(nameOf(region.Path.Address), shards.Count, ended.Contains(region)));
        }

        allocations.Sort((a, b) => Views.CompareNames(a.Node, b.Node));
        List<string> ids = moving.IsEmpty ? [] : [.. moving.Keys.Take(MaxShards)];
        ids.Sort(Views.CompareNames);
        var before = Array.Find(earlier, view => view.Region == name);
        var strategy = Inspected.AllocationStrategy.Peek(coordinator);
        return new CoordinatorView(name, Views.Reuse(before?.Moving, ids), Views.Reuse(before?.Allocations, allocations))
        {
            NeededRegions = Inspected.HadAllRegions.Peek(coordinator) is false ? Inspected.NeededRegions.Peek(coordinator) as int? : null,
            IsReplicated = Inspected.ReplicatedCoordinator.Peek(instance) is not null,
            RebalanceThreshold = Inspected.RebalanceThreshold.Peek(strategy) as int?,
            RebalanceLimit = Inspected.RebalanceLimit.Peek(strategy) as int?,
        };
    }

    private ShardView ReadShard(IActorRef shard)
    {
        if (ActorTree.ChildTableOf(shard) is not { Count: > 0 } children)
        {
            return new ShardView(ActorTree.NameOf(shard.Path), 0, []); // an empty shard has no table of its own
        }

        if (!_shards.TryGetValue(children, out var view))
        {
            var names = children.Keys.Where(name => name.Length <= MaxNameLength && !ActorTree.ShardHelpers.Contains(name)).Take(MaxNames);
            view = new ShardView(
                ActorTree.NameOf(shard.Path), children.Count - ActorTree.ShardHelpers.Count(children.ContainsKey),
                [.. names.Select(Uri.UnescapeDataString).Order(StringComparer.Ordinal)]);
            _shards.Add(children, view);
        }

        return view;
    }
}
