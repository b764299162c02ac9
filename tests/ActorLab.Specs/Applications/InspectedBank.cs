using System.Collections.Concurrent;
using System.Text.Json;
using ActorLab.Agent;
using ActorLab.Bank;
using ActorLab.Console;
using ActorLab.Inspection;
using Akka.Actor;
using Akka.Configuration;
using Akka.Remote;
using Akka.Remote.Transport;

namespace ActorLab.Specs.Applications;

/// <summary>The bank on actor systems in this process, with short timings, under the inspector.</summary>
internal sealed class InspectedBank(string settings = "") : IAsyncDisposable
{
    private const string Quick = """
        akka.actor.provider = cluster
        akka { loggers = [], stdout-loglevel = OFF, loglevel = INFO }
        akka.remote.dot-netty.tcp { hostname = 127.0.0.1, port = 0, applied-adapters = [trttl] }
        akka.persistence.snapshot-store.plugin = akka.persistence.snapshot-store.inmem
        akka.cluster {
          app-version = "1.2.3"
          gossip-interval = 200ms
          leader-actions-interval = 200ms
          unreachable-nodes-reaper-interval = 200ms
          failure-detector.heartbeat-interval = 250ms
          split-brain-resolver { stable-after = 3s, down-all-when-unstable = 60s }
          sharding { state-store-mode = ddata, rebalance-interval = 1s, distributed-data.durable.keys = [] }
        }
        """;

    private readonly List<Node> _nodes = [];
    private readonly ConcurrentDictionary<int, string> _namesByPort = [];
    private readonly ClusterWatch _watch = new();

    public AkkaEvent[] Events => _watch.EventsAfter(0);

    /// <summary>Every sentence of every frame so far.</summary>
    public HashSet<string> Sentences { get; } = [];

    /// <summary>Starts a node that joins the first one.</summary>
    public async Task<Node> Add()
    {
        var config = ConfigurationFactory.ParseString($"{Quick}\n{settings}").WithFallback(BankSettings.OfModules);
        var system = (ExtendedActorSystem)ActorSystem.Create("bank", config);
        var name = _namesByPort[system.Provider.DefaultAddress.Port!.Value] = $"n{_nodes.Count + 1}";
        var view = new AkkaView(system, address => _namesByPort[address.Port!.Value]);
        var registry = new Akka.Hosting.ActorRegistry();
        await Branch.Open(system, registry);
        var node = new Node(name, Akka.Cluster.Cluster.Get(system), view, new Teller(system, registry));
        _nodes.Add(node);
        node.Cluster.Join(_nodes[0].Cluster.SelfAddress);
        return node;
    }

    public async Task Isolate(Node node)
    {
        foreach (var other in _nodes.Except([node]))
        {
            var cut = new SetThrottle(other.Cluster.SelfAddress, ThrottleTransportAdapter.Direction.Both, Blackhole.Instance);
            await ((IRemoteActorRefProvider)node.Cluster.System.Provider).Transport.ManagementCommand(cut);
        }
    }

    /// <summary>Snapshots go through JSON, as those of processes do.</summary>
    public AkkaFrame Look()
    {
        var snapshots = _nodes.ConvertAll(node =>
            JsonSerializer.Deserialize<NodeSnapshot>(FrameJson.Of(node.View.Snapshot(_watch.CursorOf(node.Name))), AgentJson.Options)!);
        var frame = _watch.Next(
            Reported.Now, _nodes.ConvertAll(node => new NodeFrame(node.Name, NodeState.Running)), snapshots, FaultPlan.None);
        Sentences.UnionWith(frame.Explanation.Select(sentence => sentence.Text));
        return frame;
    }

    public async Task<AkkaFrame> Until(Func<AkkaFrame, bool> condition)
    {
        using var looks = new PeriodicTimer(TimeSpan.FromMilliseconds(100));
        var end = DateTime.UtcNow.AddMinutes(1);
        while (true)
        {
            var frame = Look();
            if (condition(frame))
            {
                return frame;
            }

            Assert.True(DateTime.UtcNow < end, string.Join('\n', Sentences.Concat(Events.Select(told => told.Text))));
            await looks.WaitForNextTickAsync();
        }
    }

    public Task<AkkaFrame> Explains(string words) =>
        Until(frame => frame.Explanation.Any(sentence => sentence.Text.Contains(words, StringComparison.Ordinal)));

    /// <summary>Runs a console line as a browser does, which cannot wait for it.</summary>
    public async Task<string> Type(string line)
    {
        var cluster = new StandingCluster(Look, () => new InProcessNodes(name => _nodes.Find(node => node.Name == name)?.View));
        var inspector = new InspectorPalettes(cluster);
        var palettes = new PaletteSet([inspector.Cluster, inspector.Actor, inspector.Sharding, inspector.Remote]);
        var call = CommandLine.Parse(CommandLine.Split(line), palettes);
        var command = palettes.Find(call.Palette, call.Command).Command;
        var outputs = new List<Output>();
        var context = new CommandContext(ArgumentBinder.Bind(call.Palette, command, call.Arguments, null), outputs.Add);
        var done = command.Handler!(context, CancellationToken.None);
        Assert.True(done.IsCompleted);
        await done;
        var rows = outputs.SelectMany(output => output is Output.Table table ? table.Rows : [((Output.Line)output).Parts]);
        return string.Join('\n', rows.Select(row => string.Join(' ', row.Select(cell => cell.Text))));
    }

    public async ValueTask DisposeAsync() => await Task.WhenAll(_nodes.Select(node =>
        CoordinatedShutdown.Get(node.Cluster.System).Run(
            CoordinatedShutdown.ClusterDowningReason.Instance, CoordinatedShutdown.PhaseActorSystemTerminate)));

    internal sealed record Node(string Name, Akka.Cluster.Cluster Cluster, AkkaView View, Teller Teller);
}
