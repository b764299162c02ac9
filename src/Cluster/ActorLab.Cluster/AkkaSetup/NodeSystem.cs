using Akka.Configuration;

namespace ActorLab.Cluster;

/// <summary>From a node's configuration to that of its actor system.</summary>
public static class NodeSystem
{
    /// <summary>The name of every node's actor system, and a part of every address.</summary>
    public const string Name = "actorlab";

    /// <summary>The protocol of addresses, as the throttling adapter renames it.</summary>
    public const string Protocol = "akka.trttl.tcp";

    /// <summary>The same where remoting speaks TLS.</summary>
    public const string TlsProtocol = "akka.trttl.ssl.tcp";

    /// <summary>The setting that decides whether it does.</summary>
    public const string TlsKey = "akka.remote.dot-netty.tcp.enable-ssl";

    public static AkkaAddress AddressOf(string host, int port) => AddressOf(host, port, tls: false);

    /// <inheritdoc cref="AddressOf(string, int)"/>
    public static AkkaAddress AddressOf(string host, int port, bool tls) => new(tls ? TlsProtocol : Protocol, Name, host, port);

    /// <summary>Whether remoting speaks TLS.</summary>
    public static bool HasTls(Config hocon) => hocon.GetBoolean(TlsKey);

    internal static IReadOnlyDictionary<NodeId, AkkaAddress> Peers(NodeConfig config, bool tls) =>
        config.Peers.ToDictionary(peer => peer.Id, peer => AddressOf(peer.Address, peer.RemotingPort, tls));

    /// <summary>The lab's HOCON with all overrides, and then what this node alone knows.</summary>
    internal static Config Hocon(NodeConfig config) => LabHocon.FromPairs(new Dictionary<string, string>
    {
        ["akka.remote.dot-netty.tcp.hostname"] = LabHocon.Quote(config.RemotingAddress ?? config.Address),
        ["akka.remote.dot-netty.tcp.port"] = $"{config.RemotingPort}",
        ["akka.loggers"] = $"[{LabHocon.Quote(NodeLogger.TypeName)}]",
        ["akka.persistence.journal.plugin"] = JournalPlugin(config.Store),
        ["akka.persistence.snapshot-store.plugin"] = SnapshotPlugin(config.Store),
    }).WithFallback(Database(config)).WithFallback(WithDurableStore(
        WithTransport(LabHocon.Load(config.Settings, config.Hocon)), Path.Combine(Path.GetFullPath(config.DataDir), "durable")));

    /// <summary>Keeps durable keys and remembered entities in a <see cref="FileDurableStore"/>, in place of Akka's LMDB store.</summary>
    /// <param name="hocon">A node's settings. If they name a store of the user's own, that stays.</param>
    /// <param name="folder">A folder that no other node uses.</param>
    public static Config WithDurableStore(Config hocon, string folder)
    {
        var pairs = new Dictionary<string, string>();
        var store = "";

        // Sharding takes what it lacks from the first section.
        foreach (var section in (string[])["akka.cluster.distributed-data.durable", "akka.cluster.sharding.distributed-data.durable"])
        {
            store = hocon.GetString($"{section}.store-actor-class", store);
            if (IsLmdb(store))
            {
                pairs[$"{section}.store-actor-class"] = LabHocon.Quote($"{typeof(FileDurableStore)}, ActorLab.Cluster");
                pairs[$"{section}.lmdb.dir"] = LabHocon.Quote(folder);
            }
        }

        return LabHocon.FromPairs(pairs).WithFallback(hocon);
    }

    /// <summary>Whether a <c>store-actor-class</c> means LMDB, which is the default.</summary>
    public static bool IsLmdb(string store) =>
        store.Length == 0 || store.StartsWith("Akka.DistributedData.LightningDB.", StringComparison.Ordinal);

    /// <summary>DotNetty shuts a node down when an outgoing TLS handshake fails, as it does when the peer is killed at that moment.</summary>
    private static Config WithTransport(Config hocon) => HasTls(hocon)
        ? LabHocon.FromPairs([new("akka.remote.dot-netty.tcp.transport-class", LabHocon.Quote(typeof(SocketTransport).AssemblyQualifiedName!))]).WithFallback(hocon)
        : hocon;

    /// <summary>Where a PostgreSQL database keeps the journal; nothing for other stores.</summary>
    /// <exception cref="NodeRefusal">The launcher did not say which database.</exception>
    private static Config Database(NodeConfig config) => config.Store == StoreKind.Postgres
        ? PostgresStore.Hocon(ConnectionOf(config), PostgresStore.SchemaOf(config.LabId, config.Name))
        : Config.Empty;

    internal static string ConnectionOf(NodeConfig config)
    {
        try
        {
            return PostgresStore.Checked(Environment.GetEnvironmentVariable(PostgresStore.Variable) ?? "");
        }
        catch (FormatException e)
        {
            throw new NodeRefusal($"{config.Name} keeps its disk in PostgreSQL and finds no database in {PostgresStore.Variable}. {e.Message}", e);
        }
    }

    /// <summary>The value of <c>akka.persistence.journal.plugin</c>.</summary>
    public static string JournalPlugin(StoreKind store) =>
        store == StoreKind.Memory ? "akka.persistence.journal.inmem" : "akka.persistence.journal.sql";

    /// <summary>The value of <c>akka.persistence.snapshot-store.plugin</c>.</summary>
    public static string SnapshotPlugin(StoreKind store) =>
        store == StoreKind.Memory ? "akka.persistence.snapshot-store.inmem" : "akka.persistence.snapshot-store.sql";

    /// <summary>
    /// Whom to ask for the cluster. Akka lets the first of the list found a cluster when nobody answers, so a node that may
    /// not found one asks itself last.
    /// </summary>
    internal static IReadOnlyList<AkkaAddress> Seeds(NodeConfig config, bool tls)
    {
        var peers = config.Peers.OrderBy(peer => peer.Id).ToList();
        var plan = Plan(config);
        var cutOff = plan.Cuts.Any(cut => cut.From == config.Id || cut.To == config.Id);
        var first = peers.Count == 0 || peers[0].Id == config.Id;
        var mayFound = config.MayFoundCluster ?? (first && !cutOff);
        if (mayFound && config.StartsFirst)
        {
            peers.RemoveAll(peer => peer.Id != config.Id);
        }

        return [.. peers.OrderBy(peer => peer.Id != config.Id ? 1 : mayFound ? 0 : 2).Select(peer => AddressOf(peer.Address, peer.RemotingPort, tls))];
    }

    /// <exception cref="NodeRefusal">A cut is not written as a link.</exception>
    internal static FaultPlan Plan(NodeConfig config)
    {
        try
        {
            return config.FaultPlan.ToPlan();
        }
        catch (FormatException e)
        {
            throw new NodeRefusal(e.Message, e);
        }
    }
}
