using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The simulated processes of an application. Like an orchestrator, it starts again those that end by themselves.</summary>
internal sealed partial class SimulatedCluster
{
    private const int FirstPort = 2551;

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90);

    /// <summary>Few programs can migrate an empty database on several nodes at once, so each may start this long alone.</summary>
    private static readonly TimeSpan HeadStart = TimeSpan.FromSeconds(8);

    private readonly World _world = World.Current;
    private readonly OrderedDictionary<string, SimulatedNode> _nodes = [];
    private readonly Dictionary<string, (TimeSpan StartedAt, RestartBackoff Backoff)> _restarts = [];
    private readonly Dictionary<string, int> _ports;
    private readonly Dictionary<string, string> _subnets;
    private readonly HashSet<string> _placesWithHost = [];
    private readonly SimulatedHosts _hosts;
    private bool _isUp;

    public SimulatedCluster(SimulatedHosts hosts, RunRecording recording)
    {
        _hosts = hosts;
        Recording = recording;
        _ports = Application.Hosts().Index().ToDictionary(one => one.Item, one => FirstPort + one.Index);
        _subnets = _ports.Keys.ToDictionary(node => node, node => Network.HostNamed(node).Subnet);
        Reports = new(Ids.Count, port => _ports.FirstOrDefault(node => $"{node.Value}" == port).Key ?? $"port {port}");
        Services = Application.Services.ToDictionary(
            host => host, host => new ServiceChannel { Handled = clause => recording.Serves(host, clause) });
        recording.Follow(Reports);
        Database = hosts.Postgres is null ? null : new SimulatedDatabase(hosts.Postgres, recording.Begins);
        Redis = Application.Redis is null ? null : new SimulatedRedis(hosts, recording);
    }

    /// <summary>A process is about to take its first step.</summary>
    public event Action<SimulatedNode>? Starting;

    public Application Application => _hosts.Application;

    public Set<NodeId> Ids => NodeId.Range(Application.Nodes.Count).ToSet();

    public AgentReports Reports { get; }

    public RunRecording Recording { get; }

    /// <inheritdoc cref="AgentChannel.IsInspected"/>
    public bool IsInspected { get; init; }

    /// <summary>Takes each operation with its node, and returns what is told of its answer. Null while nobody watches.</summary>
    public Func<string, OperationOrder, Action<NodeAnswer>?>? WatchOrder { get; set; }

    /// <inheritdoc cref="AgentChannel.FaultOfWrite"/>
    public Func<string[], string?>? FaultOfWrite { get; set; }

    /// <summary>False while the lab tries routes, where an exit is the effect of a request.</summary>
    public bool MayRunToEnd { get; init; }

    /// <summary>Whether it is a program without a cluster or a description, and that has run to its end.</summary>
    public bool HasProgramEnded { get; private set; }

    public SimulatedNetwork Network { get; } = SimulatedNetwork.Current;

    public SimulatedDiscovery Discovery { get; } = new();

    /// <summary>Whether spare hosts may be members, so that they are seed nodes too.</summary>
    public bool HasSpares { get; set; }

    public IReadOnlyDictionary<string, ServiceChannel> Services { get; }

    /// <summary>Null without <c>--store postgres</c>.</summary>
    public SimulatedDatabase? Database { get; }

    /// <summary>Null unless the application has asked for one.</summary>
    public SimulatedRedis? Redis { get; }

    /// <summary>The last process of each node.</summary>
    public IEnumerable<SimulatedNode> Nodes => _nodes.Values;

    /// <inheritdoc cref="IAppHosts.MinSize"/>
    public int MinSize { get; private set; }

    /// <summary>The first process that ended by itself, or the first that crashed; null if none has.</summary>
    public RunFinding? Mishap { get; private set; }

    /// <summary>Of the node that has ended before the cluster was up; null if none has.</summary>
    public StartAdvice? FailedStart { get; private set; }

    /// <summary>What a new process must obey from its start.</summary>
    public Func<NodeId, AgentFaults> FaultsFor { get; set; } = _ => new(0, [], [], [], null);

    public bool Bootstraps => Reports.Overrides.Any(one => one.What == BootstrapOverrides.Title);

    public SimulatedNode this[NodeId node] => _nodes[node.Name];

    /// <summary>Starts all nodes, and waits until they are members.</summary>
    /// <returns>How long a cut must last before this cluster gives up on a node.</returns>
    public async Task<TimeSpan> Start()
    {
        await (Redis?.Start() ?? Task.CompletedTask).ConfigureAwait(false);
        foreach (var host in Services.Keys)
        {
            await StartService(host).ConfigureAwait(false);
        }

        foreach (var id in Ids)
        {
            Start(id);
            await (Database is null ? Task.CompletedTask : this[id].AwaitReady(HeadStart)).ConfigureAwait(false);
        }

        while (Nodes.FirstOrDefault(node => node.Status() is not ("Up", true)) is { } late)
        {
            if (_world.Now > StartLimit)
            {
                throw new CannotSimulate($"{late.Name} is not up after {StartLimit.TotalSeconds} s of virtual time{LastWords(late)}: "
                    + $"check what its start waits for.{Hints(late)}");
            }

            await Task.Delay(250).ConfigureAwait(false);
        }

        _isUp = true;
        _placesWithHost.UnionWith(Nodes.Where(node => node.HasHost).Select(node => node.Name));
        if (!Application.HasCluster)
        {
            return AppFaults.PatienceWithoutCluster;
        }

        _ = KeepFounded();
        MinSize = Nodes.Max(node => (int)node.Peek("GET", "min-size")!);
        return TimeSpan.Parse((string)Nodes.First().Peek("GET", "patience")!, System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>Does nothing if the node is not down.</summary>
    /// <param name="id">Its host.</param>
    /// <param name="build">Null for the one that it ran last, or that runs first.</param>
    public void Start(NodeId id, Application? build = null)
    {
        var name = id.Name;
        var last = _nodes.GetValueOrDefault(id.Name);
        build ??= last?.Build ?? Application.Older ?? Application;
        var program = build.ProgramOf(name);
        if (last is { Process.IsDead: false })
        {
            return;
        }

        var process = _hosts.NewProcess(name, Application.VariablesOf(name, program));
        if (Application.Request.StartsInProject)
        {
            process.Environment.Directory = HookSwitch.Outside(() => StartAdvice.ProjectFolderOf(program.Path));
        }

        var incarnation = (last?.Incarnation ?? 0) + 1;
        var channel = new AgentChannel(process)
        {
            ConfigJson = AgentJson.Write(ConfigOf(id, incarnation, program) with { Description = build.Description }),
            IsInspected = IsInspected && Application.HasCluster,
            HasCluster = Application.HasCluster,
            FaultOfWrite = FaultOfWrite,
            OnReached = Reached.Add,
            Discover = () => Discovery.LookUp(FaultsFor(id).DiscoveryDelay),
            Services = Services,
            OnPacketSent = Recording.PacketsFrom(name),
            OnPacketReceived = Recording.PacketsTo(name),
            OnEvent = (kind, subject, text) => Hear(process, new AgentEvent(TraceRing.Now, (AgentEventKind)kind, subject, text)),
        };
        var node = _nodes[name] = new SimulatedNode(channel, incarnation, Application.HasCluster) { Build = build, Watch = WatchOrder };
        _restarts[name] = (_world.Now, last is { IsOrdered: false, Cause: null } ? _restarts[name].Backoff : new());
        Discovery.Set(name, isListed: true);
        Network.HostNamed(name).IsGone = false;
        process.Environment.Arguments = [.. program.Arguments, .. Application.Request.Arguments];
        process.Print = line => Recording.Print(process, node.LastLine = line);
        process.Ended += (code, uncaught) => Ended(node, code, uncaught);
        Starting?.Invoke(node);
        if (Database is not null)
        {
            _ = WatchStart(node, Database.Bridge.Faults);
        }

        ExcuseTroubledStarts();
        if (_isUp)
        {
            Recording.Note(name, TraceKind.Restart, $"{name} starts{(last is { IsRetired: false } ? " again" : BuildOf(node))}");
        }

        _hosts.Start(channel, build, program, loaded => loaded.Start(channel));
    }

    /// <summary>Starts the nodes that are down, except those that are retired or keep ending by themselves.</summary>
    public void StartAll()
    {
        var wanted = Nodes.Where(node => !node.IsRetired && !_restarts[node.Name].Backoff.HoldsBack(_world.Now));
        foreach (var id in wanted.Select(node => new NodeId(node.Name)).ToSet())
        {
            Start(id);
        }
    }

    /// <summary>Forgets each retired host whose twin has taken its place.</summary>
    public void RemoveReplaced()
    {
        foreach (var node in Nodes.Where(node => node.IsRetired && _nodes.GetValueOrDefault(Twins.OtherOf(node.Name))?.IsRetired == false))
        {
            _hosts.Remove(node.Name);
        }
    }

    private static async Task WatchStart(SimulatedNode node, DatabaseFaults faults)
    {
        faults.NoteStarting(node.Name);
        if (await node.AwaitReady(StartLimit).ConfigureAwait(false))
        {
            faults.NoteServing(node.Name);
        }
    }

    private Task StartService(string host)
    {
        var listens = new TaskCompletionSource();
        var process = _hosts.NewProcess(host, Application.Request.Environment);
        var channel = new AgentChannel(process) { Services = Services, OnEvent = (_, _, _) => { } };
        process.Print = line => Recording.Print(process, line);
        process.Ended += (_, uncaught) => _world.End(new CannotSimulate($"The service {host} has ended: {uncaught?.Message}"));
        _hosts.Start(channel, Application, Application.Nodes[0], async loaded =>
        {
            await loaded.Serve(channel, Application.Description!).ConfigureAwait(false);
            _world.Post(_world.Driver, listens.SetResult);
        });
        return listens.Task;
    }

    private AgentConfig ConfigOf(NodeId node, int incarnation, ProgramManifest program) => new()
    {
        Node = node.Name,
        Incarnation = incarnation,
        Ports = _ports,
        ControlPort = 0,
        HttpPort = 0,
        Subnets = _subnets,
        HasCluster = Application.HasCluster,

        // As on processes, a node founds a cluster only if no other can be in one.
        Seeds = Application.Request.KeepsSeeds ? null
            : Nodes.All(other => other.Process.IsDead) ? [node.Name]
            : [.. _ports.Keys.Take(HasSpares ? _ports.Count : Ids.Count).Where(other => other != node.Name)],
        Roles = program.Roles,
        SameProgram = Application.NodesLike(node.Name),
        Settings = new(Application.Request.Settings),
        Folder = _hosts.Folder,
        TokenFile = "",
        ParentPid = 0,
        Size = Application.Nodes.Count,
        HasDiscovery = Application.HasDiscovery,
        HasClaims = program.HasClients && Application.Demands.Claims.Length > 0,
        ListsStored = Application.Older is not null,
        Faults = FaultsFor(node),
    };

    /// <summary>When all members have ended while others were waiting to join them, one of those founds the next cluster.</summary>
    private async Task KeepFounded()
    {
        for (var rounds = 0; !Application.Request.KeepsSeeds && !Bootstraps;)
        {
            await Task.Delay(2_000).ConfigureAwait(false);
            var alive = Nodes.Where(node => !node.Process.IsDead).ToList();
            alive.ForEach(node => node.HasJoined = node.HasJoined || node.Status().Member is not (null or "Removed"));
            var waiting = alive.Find(node => node is { HasJoined: false, IsRunning: true, IsOrdered: false });
            rounds = waiting is null || alive.Exists(node => node.HasJoined && node.Status().Member != "Removed") ? 0 : rounds + 1;
            if (rounds > 1)
            {
                (waiting!.HasJoined, rounds) = (waiting.Peek("POST", "cluster/found", new { }) is not null, 0);
            }
        }
    }
}
