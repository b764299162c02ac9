using System.Collections.Concurrent;
using System.Diagnostics;
using System.Net;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Writes what a node reads at its start: its ports, its peers, and the plans of that moment.</summary>
public sealed class NodePreparation(DataFolder folder, UpOptions options, string tokenFile)
{
    private readonly ConcurrentDictionary<string, int> _founders = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, int> _joined = new(StringComparer.Ordinal);

    /// <summary>The ports of each node; stays the same while the lab runs, since peers know them.</summary>
    public IReadOnlyDictionary<string, NodePorts> Ports { get; private set; } = new Dictionary<string, NodePorts>();

    /// <summary>Where the nodes of a spread lab reach each other; null on one machine.</summary>
    public IReadOnlyDictionary<string, IPEndPoint>? Remoting { get; set; }

    /// <summary>Gives each node its <see cref="NodeConfig.LastIncarnation"/>.</summary>
    internal Func<string, long> LastIncarnationOf { get; set; } = _ => 0;

    /// <summary>Finds free ports for all nodes.</summary>
    public void TakePorts(IReadOnlyList<string> nodes)
    {
        // Akka's leader and the winner of a tie go by the lowest address. That is n1's in a simulation and in the browser too.
        var free = ActorLab.Controller.Ports.Free(3 * nodes.Count).Order().ToList();
        Ports = nodes.Select((name, i) => new NodePorts(
                name, Remoting?[name].Port ?? free[3 * i], free[(3 * i) + 1],
                (options.Programs is null ? options.Etcd : 0) switch { null => 0, 0 => free[(3 * i) + 2], { } first => first + i }))
            .ToDictionary(ports => ports.Name, StringComparer.Ordinal);
        _founders.Clear();
        _joined.Clear();
    }

    /// <summary>Notes that a process of a node is a member of the cluster.</summary>
    public void Joined(NodeInfo node) => _joined[node.Name] = node.Starts;

    public bool HasJoined(NodeInfo node) => _joined.GetValueOrDefault(node.Name) == node.Starts;

    /// <summary>Notes that a process is told to found the cluster. No other one may be, as long as it lives.</summary>
    internal void Appoint(NodeInfo node) => _founders[node.Name] = node.Starts;

    internal bool IsFounder(NodeInfo node) => _founders.GetValueOrDefault(node.Name) == node.Starts;

    /// <summary>Writes the configuration of a node, and says how to start it.</summary>
    /// <exception cref="BadInput">The node's folder cannot be written, or its disk is full.</exception>
    public ProcessStartInfo Prepare(string node, IReadOnlyList<NodeInfo> nodes, ScenarioPlans run, FaultPlan plan)
    {
        var config = Configure(node, nodes, run, plan);
        var home = config.DataDir;
        var path = Path.Combine(home, "node.json");
        try
        {
            Directory.CreateDirectory(home);
            if (options.Programs is { } programs)
            {
                return programs.Prepare(config, plan);
            }

            config.Write(path);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"{node} was not started: its folder {home} cannot be written ({e.Message}). {DataFolder.Remedy}");
        }

        var start = NodeRuntime.StartInfo(path, options.HasBriefNodes);
        if (options.Postgres is { } database)
        {
            start.Environment[PostgresStore.Variable] = database;
        }

        return start;
    }

    /// <summary>The configuration for a node's next start.</summary>
    internal NodeConfig Configure(string node, IReadOnlyList<NodeInfo> nodes, ScenarioPlans run, FaultPlan plan)
    {
        var own = nodes.First(n => n.Name == node);
        var isFirst = !nodes.Any(other => other.Life is NodeLife.Running or NodeLife.Paused or NodeLife.Unreachable);

        // Once another node runs, only the ClusterKeeper can tell that no cluster exists.
        var mayFound = isFirst && Founding.MayFound(node, [.. nodes.Select(other => other.Name)], plan);
        var config = new NodeConfig
        {
            Name = node,
            RemotingAddress = Remoting?[node].Address.ToString(),
            RemotingPort = Ports[node].RemotingPort,
            ControlPort = Ports[node].ControlPort,
            ClientPort = Ports[node].ClientPort,
            Peers = [.. Ports.Values.Select(p => new NodePeer(p.Name, Remoting?[p.Name].Address.ToString() ?? "127.0.0.1", p.RemotingPort, p.ControlPort, p.ClientPort))],
            Run = run,
            Store = options.Shape.Store switch
            {
                "memory" => StoreKind.Memory,
                "postgres" => StoreKind.Postgres,
                _ => StoreKind.Sqlite,
            },
            DataDir = folder.NodeFolder(node),
            FeedDir = folder.Feeds,
            TokenFile = tokenFile,
            Certificate = folder.Certificate,
            LabId = folder.Run.LabId,
            LastIncarnation = LastIncarnationOf(node),
            ParentPid = Environment.ProcessId,
            FaultPlan = FaultPlanJson.Of(plan),
            MayFoundCluster = mayFound,
            StartsFirst = isFirst,
            Hocon = options.Hocon,
            Settings = options.Settings,
        };
        _founders[node] = mayFound ? own.Starts + 1 : 0;
        return config;
    }
}
