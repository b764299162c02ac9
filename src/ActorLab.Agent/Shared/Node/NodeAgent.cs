using System.Diagnostics;
using Akka;
using Akka.Actor;
using Akka.Cluster;
using Akka.Configuration;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>The agent of one process, real or simulated.</summary>
internal abstract class NodeAgent
{
    private static readonly TimeSpan SystemWithin = TimeSpan.FromSeconds(30);
    private static readonly TimeSpan ExitWithin = TimeSpan.FromSeconds(5);

    private readonly Stopwatch _uptime = Stopwatch.StartNew();
    private readonly Lock _gate = new();
    private readonly LogRelay _log = new();
    private Func<bool> _isStarted = () => true;
    private TimeSpan? _endedAt;

    protected NodeAgent(AgentConfig config, LabStores stores)
    {
        Config = config;
        Links = new PeerLinks(config);
        Stores = stores;
        Systems = new ActorSystems(this);
        Obey(config.Faults);
        _ = Task.Delay(SystemWithin).ContinueWith(_ => RequireSystem(), TaskScheduler.Default);
    }

    /// <summary>The running process's agent, for the classes that Akka creates by name, which cannot take it as an argument.</summary>
    public static NodeAgent Current => Find()!;

    /// <summary>Finds the agent of the process whose code is running.</summary>
    public static Func<NodeAgent?> Find { get; set; } = () => null;

    public AgentConfig Config { get; }

    public PeerLinks Links { get; }

    public LabStores Stores { get; }

    public ActorSystems Systems { get; }

    public JournalFaults Journal => Stores.Faults;

    public long FaultsVersion { get; private set; } = -1;

    /// <summary>Null until the program has created it.</summary>
    public ExtendedActorSystem? System { get; private set; }

    public Cluster Cluster { get; private set; } = null!;

    public AkkaView View { get; private set; } = null!;

    /// <summary>Null for a program without a generic host.</summary>
    public IServiceProvider? Services { get; private set; }

    /// <summary>Whether the actor system runs, and the program's host has started all its services.</summary>
    public bool IsReady => System is not null && _isStarted();

    /// <param name="services">The host's <c>IServiceCollection</c>, a type that a program without a host does not have.</param>
    public abstract void Configure(object services);

    /// <summary>A client of the program's own web server.</summary>
    public abstract HttpClient NewHttpClient();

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
        View = new AkkaView(system, NameOf);
        if (Cluster.Settings.MinNrOfMembers > Config.Ports.Count)
        {
            AgentEvent.Refuse($"Its akka.cluster.min-nr-of-members is {Cluster.Settings.MinNrOfMembers}: start that many with --nodes.");
        }

        Type[] channels = [typeof(ActorStarted), typeof(ActorStopped), typeof(LogEvent), typeof(ClusterEvent.MemberDowned)];
        EventTap.On(system, Hear, channels);
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "actorlab", () =>
        {
            AgentEvent.Tell(AgentEventKind.Ending, shutdown.ShutdownReason?.GetType().Name ?? "");
            return Task.FromResult(Done.Instance);
        });
        System = system;
        _endedAt = null;
        Repeat(AgentEvent.TickEvery, () => System == system && Tick());
    }

    /// <returns>Null if the lab has no such node.</returns>
    public Address? AddressOf(string node) => Config.Ports.TryGetValue(node, out var port) ? Cluster.SelfAddress.WithPort(port) : null;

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

    /// <summary>How long a cut must last before this cluster gives up on a node, by its own settings.</summary>
    public TimeSpan Patience()
    {
        var cluster = System!.Settings.Config.GetConfig("akka.cluster");
        var decides = Cluster.Settings.DowningProviderType?.Name == nameof(AutoDowning)
            ? "auto-down-unreachable-after"
            : "split-brain-resolver.stable-after";
        return cluster.GetTimeSpan("failure-detector.acceptable-heartbeat-pause") + (2 * Cluster.Settings.HeartbeatInterval)
            + cluster.GetTimeSpan(decides, TimeSpan.Zero);
    }

    /// <returns>Such as <c>n2</c>, or <c>n2.2</c> for that node's second actor system.</returns>
    public string NameOf(Address address) => NodeAt(address) is not { } node ? address.ToString()
        : address.Host == ClusterOverrides.Loopback ? node
        : $"{node}.{address.Host![ClusterOverrides.LoopbackNet.Length..]}";

    /// <returns>Null if the address is not in any of the lab's processes.</returns>
    public string? NodeAt(Address address) =>
        Config.Ports.FirstOrDefault(node => node.Value == address.Port && ClusterOverrides.IsLoopback(address)).Key;

    /// <summary>Adds the settings that this kind of process needs beside addresses and stores.</summary>
    public abstract void Override(SettingOverrides hocon);

    /// <summary>The settings in the form in which Akka gets them.</summary>
    public virtual Config Finish(Config settings) => settings;

    /// <summary>Does the work now, and again until it returns false.</summary>
    protected abstract void Repeat(TimeSpan every, Func<bool> work);

    private bool Tick()
    {
        if (!System!.WhenTerminated.IsCompleted)
        {
            AgentEvent.Tell(AgentEventKind.Tick, $"{Cluster.SelfUniqueAddress.Uid}");
        }
        else if (_uptime.Elapsed - (_endedAt ??= _uptime.Elapsed) > ExitWithin)
        {
            AgentEvent.Tell(AgentEventKind.Warning, "", $"The actor system of {Config.Node} has ended, but its process goes on, "
                + "so it will never rejoin unless something restarts it.");
            return false;
        }

        return true;
    }

    private void RequireSystem()
    {
        if (Systems.OfNode is null)
        {
            AgentEvent.Refuse($"It created no clustered actor system within {SystemWithin.TotalSeconds} s: "
                + "call WithClustering or set akka.actor.provider = cluster, or pass what its start waits for with --arg and --env.");
        }
    }

    private void Hear(object message)
    {
        switch (message)
        {
            case ActorStarted started when ActorTree.UniqueName(started.Subject) is { } name:
                AgentEvent.Tell(AgentEventKind.Started, name);
                break;
            case ActorStopped stopped when ActorTree.UniqueName(stopped.Subject) is { } name:
                AgentEvent.Tell(AgentEventKind.Stopped, name);
                break;
            case ClusterEvent.MemberDowned downed:
                AgentEvent.Tell(AgentEventKind.Downed, $"{downed.Member.UniqueAddress.Uid}");
                break;
            case LogEvent line:
                _log.Tell(line);
                break;
            default:
                break; // an actor that may live anywhere
        }
    }
}
