namespace ActorLab.Core.Entities;

/// <summary>Adds entities to a scenario, and lets properties read them.</summary>
public static class EntityScenarios
{
    /// <summary>
    /// The scenario with a kind of entities: a region on each of its nodes and a journal on one. Its roles that speak
    /// <typeparamref name="TMessage"/> can then tell any entity of the kind, and so can the entities themselves.
    /// </summary>
    /// <param name="scenario">With its ordinary roles in place.</param>
    /// <param name="kind">Their name.</param>
    /// <param name="role">The role that each entity plays.</param>
    /// <param name="journalNode">Where their disks are kept.</param>
    public static Scenario WithEntities<TState, TDisk, TMessage>(
        this Scenario scenario, EntityKind kind, IRole<TState, TDisk, TMessage> role, NodeId journalNode)
        where TState : class, IOnDisk<TDisk>
        where TDisk : class
        where TMessage : class => scenario with
        {
            Placements = WithRegions(scenario, kind, role, journalNode)
                .Add(new Placement(new Address(journalNode, kind.JournalRole), RoleBinding.Of(new EntityJournal<TDisk>()))),
        };

    /// <summary>
    /// The same for a <see cref="ClusterForm"/> that <see cref="ClusterForm.IsSharded"/>: Akka.Cluster.Sharding places the entities and routes
    /// their messages, and the journal is a database that all nodes share. Only the cluster can run it.
    /// </summary>
    public static Scenario WithShardedEntities<TState, TDisk, TMessage>(this Scenario scenario, EntityKind kind, IRole<TState, TDisk, TMessage> role)
        where TState : class, IOnDisk<TDisk>
        where TDisk : class
        where TMessage : class =>
        scenario with { Placements = WithRegions(scenario, kind, role, null), ShardedKinds = scenario.ShardedKinds.Add(new ShardedKind<TDisk>(kind)) };

    /// <summary>The owner and the durable disk of every entity of a kind, by key.</summary>
    public static Map<string, JournalRow<TDisk>> Entities<TDisk>(this IWorld world, EntityKind kind)
        where TDisk : class
    {
        var journal = kind.JournalRole;
        return ((JournalState<TDisk>)world.StateAt(world.Addresses.First(address => address.Role == journal))).Disk.Rows;
    }

    private static Seq<Placement> WithRegions<TState, TDisk, TMessage>(Scenario scenario, EntityKind kind, IRole<TState, TDisk, TMessage> role, NodeId? journalNode)
        where TState : class, IOnDisk<TDisk>
        where TDisk : class
        where TMessage : class
    {
        var region = RoleBinding.Of(new Region<TState, TDisk, TMessage>(kind, role, journalNode));
        return
        [
            .. scenario.Placements.Select(placed => placed.Role is not MailBinding<TMessage> && placed.Role.MessageType == typeof(TMessage)
                ? placed with { Role = new MailBinding<TMessage>(placed.Role, isSharded: journalNode is null) }
                : placed),
            .. scenario.Nodes.Select(node => new Placement(new Address(node, kind.RegionRole), region)),
        ];
    }
}
