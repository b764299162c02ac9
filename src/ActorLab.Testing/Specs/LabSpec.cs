using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Testing;

/// <summary>
/// A multi-node test in one process. Each node is a separate actor system with the same host as a node process, and the nodes form one Akka
/// cluster over real remoting on free loopback ports. The test body cuts links, crashes nodes and makes assertions. <see cref="RunOn"/>
/// runs a script on several nodes concurrently, and scripts synchronize at <see cref="SpecNode.Barrier"/>.
/// </summary>
public sealed class LabSpec : IAsyncDisposable
{
    /// <summary>A timeout in milliseconds for <c>[Fact(Timeout = LabSpec.Limit)]</c>, so that a spec that hangs fails.</summary>
    public const int Limit = 120_000;

    private readonly SpecOutput _output;
    private readonly SpecOptions _options;
    private readonly TempFolder _folder;
    private readonly int _seed = SpecSeed.Next();
    private readonly Map<NodeId, SpecNode> _nodes;
    private readonly StaticStateCheck? _statics;
    private FaultPlan _plan = FaultPlan.None;

    /// <summary>False until the nodes are up, and after a script or a check has failed.</summary>
    private bool _mayPass;

    private LabSpec(SpecOutput output, SpecOptions options)
    {
        _output = output;
        _options = options;
        options.Validate();
        Names = [.. options.NamesInOrder];
        _nodes = Names.ToMap(name => name, name => new SpecNode(this, name));
        var setup = options.Build(Names);
        _folder = new TempFolder();
        Setup = options.IsScripted ? setup with { FeedDir = _folder.Path } : setup;
        Stores = options.IsPlain ? new SpecStores(_folder.Path) : null;
        _statics = options.IsPlain ? new StaticStateCheck(options) : null;
        Dice = new Random(_seed);
    }

    /// <summary>The names of all nodes.</summary>
    public Set<NodeId> Names { get; }

    /// <summary>A source of random choices for the test itself, seeded with the seed that the spec prints.</summary>
    public Random Dice { get; }

    /// <summary>The nodes that are up.</summary>
    public IEnumerable<SpecNode> Nodes => _nodes.Values.Where(node => node.IsUp);

    public SpecNode this[NodeId name] => _nodes[name];

    internal ScenarioSetup Setup { get; }

    /// <summary>Null unless the nodes run plain actors.</summary>
    internal SpecStores? Stores { get; }

    internal bool FormsCluster => _options.FormsCluster;

    internal FaultPlan Plan => _plan;

    /// <summary>Starts the nodes. Completes when all are Up in one cluster and their roles are running.</summary>
    public static async Task<LabSpec> Start(ITestOutputHelper output, SpecOptions options)
    {
        var spec = new LabSpec(new SpecOutput(output), options);
        try
        {
            spec.Say("seed", $"{spec._seed} (for timers and random choices; repeat it with {SpecSeed.Variable}={spec._seed})");
            await Task.WhenAll(spec.Names.Select(name => Task.Run(() => spec.Open(name, port: 0))));
            await Task.WhenAll(spec._nodes.Values.Select(spec.Host));
            await spec.FormCluster();
            await spec.AwaitLinks();
            spec._statics?.NoteStartUp();
            spec._mayPass = true;
            spec.Say("spec", "all nodes are up");
            return spec;
        }
        catch
        {
            await spec.DisposeAsync();
            throw;
        }
    }

    /// <summary>Runs a script on each of these nodes concurrently. Completes when all have finished.</summary>
    /// <exception cref="SpecFailure">
    /// A script failed. The message names the nodes, and the inner exception is the first failure.
    /// </exception>
    public Task RunOn(Set<NodeId> nodes, Func<SpecNode, Task> script) => Run(new Part(nodes, script));

    /// <summary>Runs different scripts on different nodes concurrently, with shared barriers. Completes when all have finished.</summary>
    /// <exception cref="SpecFailure">
    /// A script failed. The message names the nodes, and the inner exception is the first failure. Or the nodes have relied on
    /// being in one process, as with a static field.
    /// </exception>
    /// <exception cref="InvalidOperationException">A node is given two scripts, or is already running one.</exception>
    public async Task Run(params Part[] parts)
    {
        var cast = parts.SelectMany(part => part.Nodes).ToSet();
        if (cast.Count != parts.Sum(part => part.Nodes.Count) || cast.Any(name => this[name].Barriers is not null))
        {
            throw new InvalidOperationException("A node runs one script at a time.");
        }

        var barriers = new Barriers(cast);
        var failures = await Task.WhenAll(parts.SelectMany(
            part => part.Nodes,
            (part, name) => Task.Run(() => Play(this[name], part.Script, barriers))));
        if (failures.OfType<Failed>().OrderBy(failure => failure.At).ToList() is [var first, ..] all)
        {
            _mayPass = false;

            // Who failed first made the others fail, or not: all are told, the first is the cause.
            var lines = all.Select(failed => $"{failed.Node}: {failed.Cause.Message}").Concat(DoubtsAboutFailure());
            throw new SpecFailure(string.Join(Environment.NewLine, lines), first.Cause)
            {
                Kind = all.Max(failed => SpecFailure.KindOf(failed.Cause)),
            };
        }

        RequireSeparateNodes();
    }

    /// <summary>Cuts exactly these links, replacing any earlier cuts. Completes when every running node has applied them.</summary>
    public async Task Partition(Set<Link> cuts)
    {
        _plan = _plan.WithCuts(cuts);
        Say("spec", cuts.IsEmpty ? "heals all links" : $"cuts {string.Join(" ", cuts)}");
        await Task.WhenAll(Nodes.Select(node => node.Lab.Links.ApplyAsync(_plan)));
    }

    /// <summary>Replaces all link rules with these. Completes when every running node has applied them.</summary>
    public async Task Obey(params Seq<LinkRule> rules)
    {
        _plan = _plan with { Version = _plan.Version + 1, Links = rules };
        Say("spec", rules.IsEmpty ? "no rule for links is left" : string.Join("; ", rules));
        await Task.WhenAll(Nodes.Select(node => node.Lab.Links.ApplyAsync(_plan)));
    }

    /// <summary>
    /// Splits the nodes into groups that cannot reach each other, replacing any earlier cuts. A node in no group is isolated.
    /// </summary>
    public Task Split(params Set<NodeId>[] groups) => Partition(Core.Partition.Split(Names, Seq.Of(groups)));

    /// <summary>Cuts one node off from all the others in both directions, replacing any earlier cuts.</summary>
    public Task Isolate(NodeId alone) => Partition(Core.Partition.Isolate(Names, alone));

    /// <summary>Cuts the links from one set of nodes to another, in that direction only, replacing any earlier cuts.</summary>
    public Task CutOneWay(Set<NodeId> from, Set<NodeId> to) =>
        Partition(from.SelectMany(_ => to, (sender, receiver) => new Link(sender, receiver)).Where(link => link.From != link.To).ToSet());

    /// <summary>Restores all links that were cut. Link rules stay in force.</summary>
    public Task Heal() => Partition([]);

    /// <summary>Crashes these nodes at the same moment, without a graceful shutdown. Anything not on their disks is lost.</summary>
    /// <exception cref="InvalidOperationException">
    /// The spec runs roles but keeps their disks in memory: see <see cref="SpecOptions.Store"/>.
    /// </exception>
    public async Task Crash(params Set<NodeId> names)
    {
        if (!Setup.Scenario.Placements.IsEmpty && _options.Store == StoreKind.Memory)
        {
            throw new InvalidOperationException(
                "This spec keeps disks in memory, so a crashed node would forget its promises: give SpecOptions.Store StoreKind.Sqlite.");
        }

        Say("spec", $"crashes {string.Join(", ", names)}");
        var boots = names.ToDictionary(name => name, name => this[name].End());
        foreach (var name in names)
        {
            _statics?.NoteEnd(name, isGraceful: boots[name].System.WhenTerminated.IsCompleted);
        }

        await Task.WhenAll(names.Where(_ => _options.IsPlain).Select(name => Silence(name, boots[name])));
        await Task.WhenAll(boots.Values.Select(Crash));
    }

    /// <summary>
    /// Restarts crashed nodes with the same addresses and disks, under the current cuts. Completes when their roles are running, which may
    /// be before they have rejoined the cluster.
    /// </summary>
    public async Task Restart(params Set<NodeId> names)
    {
        Say("spec", $"restarts {string.Join(", ", names)}");
        var seeds = Nodes.Select(node => node.Address).ToList();
        await Task.WhenAll(names.Select(name => Task.Run(() => Reopen(name))));
        await Task.WhenAll(names.Select(name => Host(this[name])));
        foreach (var name in names.Where(_ => FormsCluster))
        {
            this[name].Cluster.JoinSeedNodes(seeds.Count > 0 ? seeds : [this[names[0]].Address]);
        }

        await Task.WhenAll(names.Select(name => this[name].AwaitStarted()));
    }

    /// <summary>
    /// Waits until every running node sees exactly the running nodes as Up and reachable. The default limit is 30 seconds.
    /// </summary>
    /// <exception cref="SpecFailure">The limit was reached first.</exception>
    public Task AwaitMembersUp(TimeSpan? limit = null) => Patience.AwaitAssert(
        () => Assert.All(Nodes, node =>
        {
            var state = node.Cluster.State;
            var expected = Nodes.Select(other => other.Address).Order().ToList();
            Assert.Equal(expected, state.Members.Where(IsUp).Select(member => member.Address).Order());
            Assert.Empty(state.Unreachable);
        }),
        limit ?? TimeSpan.FromSeconds(30));

    /// <summary>
    /// Waits until every link works in both directions; the default limit is 30 seconds. Members can be Up before that, because gossip also
    /// travels through other nodes.
    /// </summary>
    /// <exception cref="SpecFailure">The limit was reached first.</exception>
    public Task AwaitLinks(TimeSpan? limit = null) => Patience.AwaitAssert(
        () => Assert.All(Nodes, node => Assert.All(
            node.Lab.ObservedLinks(), link => Assert.True(link.Reachable, $"{node.Name} does not hear {link.Peer}."))),
        limit ?? TimeSpan.FromSeconds(30));

    /// <summary>Writes a line to the test output.</summary>
    public void Say(string text) => Say("spec", text);

    /// <summary>Stops the nodes.</summary>
    /// <exception cref="SpecFailure">The nodes have relied on being in one process, as with a static field.</exception>
    public async ValueTask DisposeAsync()
    {
        try
        {
            if (_mayPass)
            {
                RequireSeparateNodes();
            }
        }
        finally
        {
            await StopNodes();
        }
    }

    internal void Say(NodeId node, string text) => Say(node.Name, text);

    private void RequireSeparateNodes()
    {
        var mayPass = _mayPass;
        _mayPass = false;
        foreach (var node in Nodes)
        {
            ShardIdCheck.Require(node.System);
        }

        _statics?.Require();
        _mayPass = mayPass;
    }

    /// <summary>Sharing a process can also fail a correct program, such as one that expects a static counter to begin at zero.</summary>
    private string[] DoubtsAboutFailure()
    {
        try
        {
            _statics?.Require();
            return [];
        }
        catch (SpecFailure undecided)
        {
            return [$"This failure may not happen on real nodes. {undecided.Message}"];
        }
    }

    private Task Crash(SpecNode.Boot boot) => NodeStart.Crash(boot, service => _statics?.OnlyClosesAtStop(service) == true);

    /// <summary>A crashed process sends nothing more, so what an actor sends from <c>PostStop</c> must not arrive.</summary>
    private async Task Silence(NodeId name, SpecNode.Boot boot)
    {
        if (boot.Lab is { } lab && !boot.System.WhenTerminated.IsCompleted)
        {
            // A node that was downed may be ending by itself, and then its transport no longer answers.
            await Task.WhenAny(lab.Links.ApplyAsync(_plan.WithCuts(Core.Partition.Isolate(Names, name))), boot.System.WhenTerminated);
        }
    }

    private async Task StopNodes()
    {
        _mayPass = false;
        try
        {
            await Task.WhenAll(Nodes.ToList().Select(node => Crash(node.End()))).WaitAsync(TimeSpan.FromSeconds(20));
        }
        finally
        {
            _output.Close();
            _folder.Dispose();
        }
    }

    private void Say(string who, string text) => _output.Line(who, text);

    private static bool IsUp(Akka.Cluster.Member member) => member.Status == Akka.Cluster.MemberStatus.Up;

    private async Task<Failed?> Play(SpecNode node, Func<SpecNode, Task> script, Barriers barriers)
    {
        node.Barriers = barriers;
        try
        {
            await script(node);
            barriers.Leave(node.Name, "ended its script");
            return null;
        }
        catch (Exception e)
        {
            var at = System.Diagnostics.Stopwatch.GetTimestamp();
            Say(node.Name, $"fails: {e.Message}");
            barriers.Leave(node.Name, $"failed ({e.Message})");
            return new Failed(node.Name, at, e);
        }
        finally
        {
            node.Barriers = null;
        }
    }

    /// <summary>An application starts while its node joins, because its start may wait for the cluster.</summary>
    private async Task FormCluster()
    {
        if (FormsCluster)
        {
            await NodeStart.Join([.. _options.NamesInOrder.Select(name => this[name])], _options);
        }

        await Task.WhenAll(_nodes.Values.Select(node => node.AwaitStarted()));
        if (FormsCluster)
        {
            await AwaitMembersUp();
            await PlainActors.AwaitRegions(Nodes.Where(_ => _options.IsPlain).Select(node => node.System));
        }
    }

    private void Open(NodeId name, int port)
    {
        var config = new NodeConfig
        {
            Name = name.Name,
            RemotingPort = port,
            ControlPort = 0, // a spec has no control plane
            Peers = [],
            DataDir = _folder.Of(name),
            TokenFile = "",
        };
        var boot = NodeStart.Open(_options, config, _output.For(name), Stores);
        _statics?.Watch(name, boot.System, boot.Application?.ServiceClasses ?? []);
        this[name].Address = NodeStart.AddressOf(boot.System);
        this[name].Begin(boot);
    }

    /// <summary>The old port is free again, unless another program was given it meanwhile and holds it for a moment.</summary>
    private Task Reopen(NodeId name)
    {
        var port = this[name].Address.Port!.Value;
        return Patience.AwaitAssert(() => Open(name, port));
    }

    private Task Host(SpecNode node) => node.Host(new NodeSetup
    {
        Node = node.Name,
        Scenarios = [Setup],
        Peers = _nodes.Values.ToDictionary(peer => peer.Name, peer => peer.Address),
        FaultPlan = _plan,
        RepairsLinks = !_options.IsPlain,
        EndProcess = () => throw new SpecFailure("A crash point was reached: the role crashes there."),
        Seed = _seed + _nodes.Keys.ToList().IndexOf(node.Name),
    }, _options.Actors);

    private sealed record Failed(NodeId Node, long At, Exception Cause);
}
