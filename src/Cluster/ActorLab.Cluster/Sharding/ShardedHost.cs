using System.Collections.Concurrent;
using ActorLab.Core.Entities;
using Akka.Actor;
using Akka.Cluster.Sharding;

namespace ActorLab.Cluster;

/// <summary>
/// Akka.Cluster.Sharding on one node. All scenarios share one entity type, because a type cannot be stopped and the path of its
/// coordinator has to be trusted before remoting starts.
/// </summary>
internal sealed class ShardedHost(ActorSystem system) : IExtension
{
    private const string TypeName = "entities";
    private const string JournalDispatcher = "actorlab.sharding.journal-dispatcher";

    private readonly ConcurrentDictionary<string, Seq<HostedKind>> _kinds = new(StringComparer.Ordinal);
    private volatile IActorRef? _shards;

    public static ShardedHost Of(ActorSystem system) => system.WithExtension<ShardedHost, Provider>();

    public void Start(NodeId here) => _shards ??= ClusterSharding.Get(system).Start(
        TypeName, Props.Create(() => new EntityActor(here)), ClusterShardingSettings.Create(system), new OneEntityPerShard());

    /// <summary>Connects a scenario's regions, and starts their journals as children of its supervisor.</summary>
    public void Add(IActorContext supervisor, ShardedScenario scenario)
    {
        var (directory, label) = (RoleDirectory.Of(system), scenario.Plan.Label);
        _kinds[label] = [.. scenario.Kinds.Select(kind =>
        {
            var address = new Address(scenario.Here, kind.Kind.RegionRole);
            var region = directory.ActorOf(label, address)!;
            var role = scenario.Roles.First(one => one.Address == address);
            var store = new SqlEntityStore(scenario.Database, $"{scenario.Plan.Disks}/{kind.Kind.Name}:", kind.DiskType);
            var journal = Props.Create(() => new SharedJournal(kind, store, role, region)).WithDispatcher(JournalDispatcher);
            var hosted = new HostedKind(scenario, kind, directory.Find(label, address)!, region, supervisor.ActorOf(journal, kind.Kind.JournalRole));
            directory.Add(label, hosted.AnyRegion, hosted.Binding, region);
            return hosted;
        })];
    }

    public void Forget(string scenario) => _kinds.TryRemove(scenario, out _);

    /// <summary>The kind that has this entity or this journal; null if there is none.</summary>
    public HostedKind? Find(string scenario, Address address) =>
        _kinds.GetValueOrDefault(scenario).FirstOrDefault(hosted => hosted.Kind.Kind.Has(address) || hosted.Kind.Kind.JournalRole == address.Role);

    public void Send(ShardedLetter letter) => _shards!.Tell(letter, ActorRefs.NoSender);

    private sealed class OneEntityPerShard : IMessageExtractor
    {
        public string? EntityId(object message) => message is ShardedLetter letter ? $"{letter.Scenario}/{letter.Entity}" : null;

        public object EntityMessage(object message) => message;

        public string? ShardId(object message) => (message as ShardedLetter)?.Entity;

        /// <summary>Without the scenario, so that its earlier starts leave no empty shards to distort the balance.</summary>
        public string ShardId(string entityId, object? messageHint = null) => entityId[(entityId.IndexOf('/') + 1)..];
    }

    private sealed class Provider : ExtensionIdProvider<ShardedHost>
    {
        public override ShardedHost CreateExtension(ExtendedActorSystem system) => new(system);
    }
}

internal sealed record ShardedScenario(
    NodeId Here, ScenarioPlan Plan, Seq<ShardedKind> Kinds, EntityDatabase Database, LinkControl Links, ScenarioTrace Trace,
    IReadOnlyList<HostedRole> Roles);

/// <summary>The region and the journal of one kind on this node.</summary>
internal sealed record HostedKind(ShardedScenario Scenario, ShardedKind Kind, RoleBinding Binding, IActorRef Region, IActorRef Journal)
{
    /// <summary>The target of a frame whose sender does not know which node will get it.</summary>
    public Address AnyRegion { get; } = Address.Outside with { Role = Kind.Kind.RegionRole };
}
