namespace ActorLab.Core.Entities;

/// <summary>Adds entities to a scenario, and lets properties read them.</summary>
public static class EntityScenarios
{
    /// <summary>
    /// Returns the scenario with a kind of entity added: a region on each of its nodes and a journal on one. The entities, and the
    /// scenario's roles that use <typeparamref name="TMessage"/>, can then send to any entity of that kind.
    /// </summary>
    /// <param name="scenario">A scenario whose ordinary roles are already placed.</param>
    /// <param name="kind">The kind of entity.</param>
    /// <param name="role">The role that each entity plays.</param>
    /// <param name="journalNode">The node that stores the entities' disks.</param>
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
    /// Returns the scenario with a kind of entity added, for a <see cref="ClusterForm"/> with <see cref="ClusterForm.IsSharded"/> set.
    /// Akka.Cluster.Sharding places the entities and routes their messages, and the journal is a database that all nodes share. Only the
    /// cluster can run the result.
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
