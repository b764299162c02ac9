using System.Diagnostics;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>The agent of one process, real or simulated.</summary>
public abstract class NodeAgent
{
    private static readonly TimeSpan SystemWithin = TimeSpan.FromSeconds(30);

    private readonly Stopwatch _uptime = Stopwatch.StartNew();
    private readonly Lock _gate = new();
    private Func<bool> _isStarted = () => true;

    protected NodeAgent(AgentConfig config, LabStores stores)
    {
        Config = config;
        Links = new PeerLinks(config);
        Stores = stores;
        Systems = new ActorSystems(this);
        Web = new WebListeners(config.HttpPort);
        Watch = new SystemWatch(this);
        Journal.ListsStored = config.ListsStored;
        Obey(config.Faults);
        if (config.HasCluster)
        {
            _ = Task.Delay(SystemWithin).ContinueWith(_ => RequireSystem(), TaskScheduler.Default);
        }
    }

    /// <summary>The running process's agent, for the classes that Akka creates by name, which cannot take it as an argument.</summary>
    public static NodeAgent Current => Find()!;

    /// <summary>Finds the agent of the process whose code is running.</summary>
    public static Func<NodeAgent?> Find { get; set; } = () => null;

    public AgentConfig Config { get; }

    public PeerLinks Links { get; }

    public LabStores Stores { get; }

    public ActorSystems Systems { get; }

    public WebListeners Web { get; }

    public JournalFaults Journal => Stores.Faults;

    public SlowActors Snapshots { get; } = SlowActors.OfSnapshots();

    public SlowActors Queries { get; } = SlowActors.OfQueries();

    public SystemWatch Watch { get; }

    /// <summary>Null unless this is a real process that records its messages.</summary>
    public IMessageWatch? Messages { get; set; }

    public long FaultsVersion { get; private set; } = -1;

    /// <summary>Null until the program has created it.</summary>
    public ExtendedActorSystem? System { get; protected set; }

    /// <summary>Of a simulated program without a cluster: the actor system that it has created last. Otherwise null.</summary>
    public ActorSystem? LocalSystem { get; set; }

    public Cluster Cluster { get; protected set; } = null!;

    public AkkaView View { get; private set; } = null!;

    /// <summary>Null for a program without a generic host.</summary>
    public IServiceProvider? Services { get; private set; }

    /// <inheritdoc cref="AgentConfig.HasCluster"/>
    public virtual bool HasCluster => Config.HasCluster;

    /// <summary>Whether the actor system runs, and the program's host has started all its services.</summary>
    public bool IsReady => (System is not null || !HasCluster) && _isStarted();

    public virtual HistorySource History => HistorySource.EventStream;

    /// <inheritdoc cref="AkkaView.Relay"/>
    public virtual void Relay(object message)
    {
    }

    private static bool HasWebServer => AssemblyFallback.Has("Microsoft.AspNetCore.Hosting");

    /// <param name="services">The host's <c>IServiceCollection</c>, a type that a program without a host does not have.</param>
    public virtual void Configure(object services)
    {
        if (HasWebServer)
        {
            Web.Configure(services);
        }
    }

    /// <summary>
    /// A client of the program's own web server. It trusts any certificate on loopback, where it talks to its own process.
    /// </summary>
    public virtual HttpClient NewHttpClient()
    {
        var handler = new HttpClientHandler
        {
            UseProxy = false,
            AllowAutoRedirect = false,
            ServerCertificateCustomValidationCallback = (request, _, _, errors) => errors == default || request.RequestUri!.IsLoopback,
        };
        var scheme = HasWebServer && Services is not null && WebListeners.IsSecure(Services) ? "https" : "http";
        var server = Config.HttpPort != 0 ? $"127.0.0.1:{Config.HttpPort}"
            : Web.First?.ToString() ?? throw new OperationRefusedException("This node has no web server.");
        return new HttpClient(handler) { BaseAddress = new Uri($"{scheme}://{server}/") };
    }

    /// <summary>The timers of this process, except those in Akka's own scheduler.</summary>
    public abstract IEnumerable<SetTimer> HostTimers();

    public virtual ClusterApp LoadDescription() => Descriptions.Load(Config.Description);

    /// <summary>The requests that one of the description's services has handled.</summary>
    public virtual IReadOnlyList<ServiceRequest> ReceivedBy(string host) =>
        throw new OperationRefusedException($"The description has no service {host}.");

    public virtual void OnHostBuilt(IServiceProvider services, Func<bool> isStarted) => (Services, _isStarted) = (services, isStarted);

    /// <returns>False if this plan or a newer one is in force.</returns>
    public bool Obey(AgentFaults faults)
    {
        lock (_gate)
        {
            if (faults.Version <= FaultsVersion)
            {
                return false;
            }

            foreach (var link in Links.All)
            {
                link.Obey(faults);
            }

            Journal.Fault = faults.Journal;
            Snapshots.Set(faults.SnapshotDelay);
            Queries.Set(faults.QueryDelay);
            FaultsVersion = faults.Version;
            return true;
        }
    }

    /// <summary>Starts to watch the node's actor system, before the program has started any actor.</summary>
    public void Attach(ExtendedActorSystem system)
    {
        if (system.Settings != Systems.OfNode)
        {
            return;
        }

        Cluster = Cluster.Get(system);
        View = new AkkaView(system, NameOf, History);
        if (Cluster.Settings.MinNrOfMembers > Config.FirstNodes().Length)
        {
            AgentEvent.Refuse($"Its akka.cluster.min-nr-of-members is {Cluster.Settings.MinNrOfMembers}: start that many with --nodes.");
        }

        System = system;
        Watch.Follow(system);
    }

    /// <returns>Null if the lab has no such node.</returns>
    public Address? AddressOf(string node) =>
        Config.Ports.TryGetValue(node, out var port) ? Cluster.SelfAddress.WithHost(Config.HostOf(node)).WithPort(port) : null;

    /// <summary>In the shape of the lab's <c>NodeStatus</c>, in which the program is the one role.</summary>
    public object Status()
    {
        var state = Cluster.IsTerminated ? new ClusterEvent.CurrentClusterState() : Cluster.State;
        return new
        {
            Config.Node,
            Config.Incarnation,
            Pid = Environment.ProcessId,
            UptimeSeconds = Math.Round(_uptime.Elapsed.TotalSeconds, 3),
            ActorSystem = System!.Name,
            SelfAddress = Cluster.SelfAddress.ToString(),
            ClusterStatus = (Cluster.IsTerminated ? MemberStatus.Removed : Cluster.SelfMember.Status).ToString(),
            Members = state.Members.OrderBy(member => NameOf(member.Address), StringComparer.Ordinal).Select(member => new
            {
                Node = NameOf(member.Address),
                Address = member.Address.ToString(),
                Status = member.Status.ToString(),
                Reachable = !state.Unreachable.Contains(member),
                member.Roles,
            }),
            Leader = state.Leader is { } leader ? NameOf(leader) : null,
            Scenarios = Array.Empty<object>(),
            Roles = new[] { new { Scenario = "application", Address = $"{Config.Node}/host", Config.Incarnation, Running = IsReady } },
            FaultPlanVersion = FaultsVersion,
            Journal = new { Commits = Journal.Writes, Turns = Journal.Writes },
        };
    }

    /// <summary>With fewer nodes, its settings may keep this cluster from forming again or from surviving.</summary>
    /// <returns>The largest number if the nodes must stay as they are, because further actor systems know their addresses.</returns>
    public int MinSize()
    {
        if (Systems.HasOthers)
        {
            return int.MaxValue;
        }

        var resolver = System!.Settings.Config.GetConfig("akka.cluster.split-brain-resolver");
        var quorum = resolver.GetString("active-strategy") == "static-quorum" ? resolver.GetInt("static-quorum.quorum-size") : 1;
        var ofRoles = Cluster.Settings.MinNrOfMembersOfRole.Values.Any(count => count > 1) ? Config.FirstNodes().Length : 1;
        return Enumerable.Max([Cluster.Settings.MinNrOfMembers, quorum, ofRoles, Systems.Bootstrap?.ContactPoints ?? 1]);
    }

    /// <returns>Such as <c>n2</c>, or <c>n2.2</c> for that node's second actor system.</returns>
    public virtual string NameOf(Address address) => Config.SystemAt(address.Host, address.Port) switch
    {
        null => address.ToString(),
        (var node, 1) => node,
        var (node, system) => $"{node}.{system}",
    };

    /// <summary>The settings in the form in which Akka gets them.</summary>
    public virtual Config Finish(Config settings) => settings;

    private void RequireSystem()
    {
        if (Systems.OfNode is null)
        {
            AgentEvent.Refuse($"It created no clustered actor system within {SystemWithin.TotalSeconds} s: "
                + "call WithClustering or set akka.actor.provider = cluster, or pass what its start waits for with --arg and --env.");
        }
    }
}
