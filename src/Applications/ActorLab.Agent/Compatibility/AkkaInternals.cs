using System.Runtime.CompilerServices;
using Akka.Persistence;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// Every private member and type of Akka.NET that the lab relies on. A program whose Akka.NET lacks one is refused by name before it
/// starts. Only the rows of <see cref="Inspected"/> are optional. The others for a user's program are the same in 1.5.30 and in the newest
/// tested version.
/// </summary>
public static class AkkaInternals
{
    /// <summary>The name of the one child of a shard that is not an entity. It is not a member, so it cannot be looked up.</summary>
    public const string RememberedEntitiesActor = "RememberEntitiesStore";

    /// <summary>The name that a replicator gives to the actor of its durable store.</summary>
    public const string DurableStoreActor = "durableStore";

    private const string Data = "Akka.DistributedData";
    private const string Sharding = "Akka.Cluster.Sharding";
    private const string InstanceField = "<Instance>k__BackingField";

    // To change an actor system's provider, settings and stores while it starts.
    public static readonly AkkaMember ProviderName =
        new(AkkaUse.Agent, "Akka", "Actor.ProviderSelection", "<Fqn>k__BackingField", "String");
    public static readonly AkkaMember Provider =
        new(AkkaUse.Agent, "Akka", "Actor.Settings", "<ProviderSelectionType>k__BackingField", "ProviderSelection");
    public static readonly AkkaMember HasCluster = new(AkkaUse.Agent, "Akka", "Actor.Settings", "<HasCluster>k__BackingField", "Boolean");
    public static readonly AkkaMember Telemetry =
        new(AkkaUse.Agent, "Akka", "Actor.Settings", "<EmitActorTelemetry>k__BackingField", "Boolean");
    public static readonly AkkaMember UserConfig = new(AkkaUse.Agent, "Akka", "Actor.Settings", "_userConfig", "Config");
    public static readonly AkkaMember RebuildConfig = new(AkkaUse.Agent, "Akka", "Actor.Settings", "RebuildConfig");
    public static readonly AkkaMember Setup = new(AkkaUse.Agent, "Akka", "Actor.Settings", "<Setup>k__BackingField", "ActorSystemSetup");
    public static readonly AkkaMember Setups =
        new(AkkaUse.Agent, "Akka", "Actor.Setup.ActorSystemSetup", "_setups", "ImmutableDictionary`2");
    public static readonly AkkaMember HostedExtensions =
        new(AkkaUse.Specs, "Akka.Hosting", "AkkaConfigurationBuilder", "Extensions", "List`1");
    public static readonly AkkaMember PersistenceId = new(AkkaUse.Agent, "Akka.Persistence", "Persistence", InstanceField, "Persistence");

    // To tell entities from other actors.
    public static readonly AkkaMember Shard = new(AkkaUse.Agent, Sharding, "Shard");

    // To ask a shard region whether its coordinator knows it. The public question would travel to the coordinator's node.
    public static readonly AkkaMember RegionQuestion =
        new(AkkaUse.Agent, Sharding, "GetShardRegionStatus", "Instance", "GetShardRegionStatus");
    public static readonly AkkaMember RegionIsRegistered =
        new(AkkaUse.Agent, Sharding, "ShardRegionStatus", "RegisteredWithCoordinator", "Boolean");

    // To tell a known gap of Akka from a mistake of the program.
    public static readonly AkkaMember SchedulerTicks = new(AkkaUse.Agent, "Akka", "Actor.HashedWheelTimerScheduler", "_tick", "Int64");
    public static readonly AkkaMember LogLevel = new(AkkaUse.Agent, "Akka", "Actor.Settings", "<LogLevel>k__BackingField", "String");

    // To give every simulated process its own random numbers, and to show what its packets carry.
    public static readonly AkkaMember RandomSeed = new(AkkaUse.Simulation, "Akka", "Util.ThreadLocalRandom", "_seed", "Int32");
    public static readonly AkkaMember ChannelSeed =
        new(AkkaUse.Simulation, "DotNetty.Transport", "Channels.DefaultChannelId", "seed", "Int32");
    public static readonly AkkaMember RemoteMessage = new(AkkaUse.Simulation, "Akka.Remote", "EndpointManager+Send", "Message", "Object");

    // To read the settings of a journal's queries in a browser.
    public static readonly AkkaMember QuerySystem =
        new(AkkaUse.Browser, "Akka.Persistence.Query", "PersistenceQuery", "_system", "ExtendedActorSystem");

    // To hold an actor in a browser while its handler blocks.
    public static readonly AkkaMember SuspendMailbox = new(AkkaUse.Browser, "Akka", "Dispatch.MessageDispatcher", "Suspend", "ActorCell");
    public static readonly AkkaMember ResumeMailbox = new(AkkaUse.Browser, "Akka", "Dispatch.MessageDispatcher", "Resume", "ActorCell");
    public static readonly AkkaMember SystemInvoke = new(AkkaUse.Browser, "Akka", "Actor.ActorCell", "SystemInvoke", "ISystemMessage");
    public static readonly AkkaMember MessageInHand =
        new(AkkaUse.Browser, "Akka", "Actor.ActorCell", "<CurrentMessage>k__BackingField", "Object");
    public static readonly AkkaMember Continuation = new(AkkaUse.Browser, "Akka", "Dispatch.SysMsg.ActorTaskSchedulerMessage");

    // To see which additions a replicated set or map holds.
    public static readonly AkkaMember SetDots = new(AkkaUse.RoleNodes, Data, "ORSet`1", "ElementsMap", "ImmutableDictionary`2");
    public static readonly AkkaMember SetVersion = new(AkkaUse.RoleNodes, Data, "ORSet`1", "VersionVector", "VersionVector");
    public static readonly AkkaMember MapKeys = new(AkkaUse.RoleNodes, Data, "ORDictionary`2", "KeySet", "ORSet`1");
    public static readonly AkkaMember LwwMapEntries = new(AkkaUse.RoleNodes, Data, "LWWDictionary`2", "Underlying", "ORDictionary`2");
    public static readonly AkkaMember MultiMapEntries =
        new(AkkaUse.RoleNodes, Data, "ORMultiValueDictionary`2", "Underlying", "ORDictionary`2");
    public static readonly AkkaMember NewMultiMap =
        new(AkkaUse.RoleNodes, Data, "ORMultiValueDictionary`2", ".ctor", "ORDictionary`2,Boolean");

    // To split gossip that is too large for a frame.
    public static readonly AkkaMember GossipData = new(AkkaUse.RoleNodes, Data, "Internal.Gossip", "UpdatedData", "IImmutableDictionary`2");
    public static readonly AkkaMember GossipSendBack = new(AkkaUse.RoleNodes, Data, "Internal.Gossip", "SendBack", "Boolean");
    public static readonly AkkaMember GossipTo = new(AkkaUse.RoleNodes, Data, "Internal.Gossip", "ToSystemUid", "Nullable`1");
    public static readonly AkkaMember GossipFrom = new(AkkaUse.RoleNodes, Data, "Internal.Gossip", "FromSystemUid", "Nullable`1");
    public static readonly AkkaMember NewGossip =
        new(AkkaUse.RoleNodes, Data, "Internal.Gossip", ".ctor", "IImmutableDictionary`2,Boolean,Nullable`1,Nullable`1");

    // To check replicated data from the wire before Akka reads it.
    public static readonly AkkaMember ShardHomes = new(AkkaUse.RoleNodes, Sharding, "ShardCoordinator+CoordinatorState");
    public static readonly IReadOnlyDictionary<string, AkkaMember> DataParsers = new[]
    {
        "Empty", "ORSet", "ORSetDeltaGroup", "LWWRegister", "GCounter", "PNCounter", "ORMap", "ORMapDeltaGroup", "LWWMap", "ORMultiMap",
        "ORMultiMapDelta", "VersionVector", "Key", "GSet",
    }.ToDictionary(
        message => message,
        message => new AkkaMember(AkkaUse.RoleNodes, Data, $"Serialization.Proto.Msg.{message}", "Parser", "MessageParser`1"));

    // To start each run in a browser from the same static fields, and to give the reader's settings their lines.
    public static readonly AkkaMember MonotonicClock = new(AkkaUse.Browser, "Akka", "Util.MonotonicClock");
    public static readonly AkkaMember SharedRandom = new(AkkaUse.Browser, "Akka", "Util.ThreadLocalRandom", "_rng", "ThreadLocal`1");
    public static readonly AkkaMember LoggerCount = new(AkkaUse.Browser, "Akka", "Event.LoggingBus", "_loggerId", "Int32");
    public static readonly AkkaMember UnsubscriberCount =
        new(AkkaUse.Browser, "Akka", "Event.EventStream", "UnsubscribersCounter", "AtomicCounter");
    public static readonly AkkaMember TransportCount =
        new(AkkaUse.Browser, "Akka.Remote", "Transport.AkkaProtocolTransport", "UniqueId", "AtomicCounter");
    public static readonly AkkaMember VersionCount = new(AkkaUse.Browser, Data, "VersionVector", "Counter", "AtomicCounterLong");
    public static readonly AkkaMember HoconPosition = new(AkkaUse.Browser, "Akka", "Configuration.Hocon.Tokenizer", "_index", "Int32");

    public static IEnumerable<AkkaMember> All => typeof(AkkaInternals).GetFields().Concat(typeof(Inspected).GetFields())
        .Select(row => row.GetValue(null)).OfType<AkkaMember>().Concat(DataParsers.Values);

    /// <summary>The field of <see cref="PersistenceId"/>. It is static and read-only, so reflection cannot set it.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.StaticField, Name = InstanceField)]
    public static extern ref Persistence PersistenceInstance(Persistence? owner);

    /// <summary>A shallow copy of one of Akka's objects, which the inspector may ask without changing the original.</summary>
    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = nameof(MemberwiseClone))]
    public static extern object CopyOf(object original);
}
