using System.Diagnostics;
using Akka.Actor;

namespace ActorLab.Cluster;

/// <summary>A scenario on its way to a node.</summary>
/// <param name="Scenario">What runs.</param>
/// <param name="Plan">How it was asked for.</param>
public sealed record ScenarioSetup(Scenario Scenario, ScenarioPlan Plan)
{
    public ScenarioSetup(Scenario scenario)
        : this(scenario, new ScenarioPlan(scenario.Name, new Dictionary<string, int>()))
    {
    }

    /// <summary>Where a recording goes, where the node's HOCON asks for one; null for a scenario that cannot have one.</summary>
    public RecordingPlan? Recording { get; init; }

    /// <inheritdoc cref="NodeConfig.FeedDir"/>
    public string? FeedDir { get; init; }

    /// <inheritdoc cref="ClusterForm.Becomes"/>
    public Func<object, object, string?>? Becomes { get; init; }

    /// <inheritdoc cref="ClusterForm.Membership"/>
    public Func<string, (string Leave, string Join)>? Membership { get; init; }

    /// <inheritdoc cref="ScenarioEntry.Started"/>
    public Action<ActorSystem>? Started { get; init; }

    /// <inheritdoc cref="ScenarioEntry.Stopped"/>
    public Func<ActorSystem, TimeSpan, Task>? Stopped { get; init; }

    internal TimePlan Time { get; init; } = TimePlan.Real;

    /// <summary>What it was built from; null on a node that no lab asked.</summary>
    internal ScenarioRequest? Request { get; init; }

    /// <summary>Where its sharded entities are kept; null if it has none.</summary>
    internal EntityDatabase? Entities { get; init; }

    /// <summary>A lab creates that database before it asks for the scenario. Only a node without a lab has to do it itself.</summary>
    internal bool CreatesEntities { get; init; }
}

/// <summary>A scenario on one node: its roles, and the doors to them.</summary>
public sealed class HostedScenario : IDisposable
{
    private readonly ScenarioSetup _setup;
    private readonly NodeId _here;
    private readonly TimeSpan _stopLimit;
    private readonly List<RoleClock> _clocks = [];
    private readonly Lazy<Task> _tidying;
    private NodeRecording? _recording;
    private CrashPoint? _crashAt;
    private IActorRef? _supervisor;
    private ActorSystem? _system;

    internal HostedScenario(NodeId here, ScenarioSetup setup, NodeLimits limits)
    {
        (_here, _setup, _stopLimit) = (here, setup, limits.StopLimit);
        _tidying = new(TidyDisks);
        Feed = setup.FeedDir is { } folder ? new FeedWriter(folder, setup.Plan, here) : null;
        Operations = new OperationGateway(setup.Scenario.Name, limits.OperationsWaiting) { Time = Time };
        Time.Follow(setup.Time);
        Roles = [.. Placements.Select(placement => new HostedRole(placement.Address, setup.Becomes))];
        foreach (var role in Roles)
        {
            Operations.Open(role.Address.Role);
        }
    }

    public string Name => Scenario.Name;

    public Scenario Scenario => _setup.Scenario;

    public ScenarioPlan Plan => _setup.Plan;

    /// <summary>The roles that this node hosts.</summary>
    public IReadOnlyList<HostedRole> Roles { get; }

    /// <summary>Operations wait here also before the roles run.</summary>
    public OperationGateway Operations { get; }

    /// <summary>Where the node's process ends; null for nowhere.</summary>
    public CrashPoint? CrashAt
    {
        get => Volatile.Read(ref _crashAt);
        set => Volatile.Write(ref _crashAt, value);
    }

    /// <summary>Ends when every role ran for the first time, or halted.</summary>
    public Task Settled => Task.WhenAll(Roles.Select(role => role.Settled));

    /// <summary>What the live page shows of its messages and operations.</summary>
    public ActivitySampler Activity { get; } = new();

    internal FeedWriter? Feed { get; }

    internal ScenarioTime Time { get; } = new();

    /// <inheritdoc cref="ScenarioSetup.Request"/>
    internal ScenarioRequest? Request => _setup.Request;

    /// <summary>Null until a client asks for an operation of its workload.</summary>
    internal ScenarioLoad? Load { get; set; }

    /// <summary>Why one of its roles here cannot work now; null if all can.</summary>
    internal string? Trouble => Roles.Select(role => role.Trouble).FirstOrDefault(trouble => trouble is not null);

    private IEnumerable<Placement> Placements => Scenario.Placements.Where(placement => placement.Address.Node == _here);

    /// <summary>The role of this name on this node; null when there is none.</summary>
    public HostedRole? Role(string name) => Roles.FirstOrDefault(role => role.Address.Role == name);

    public void Dispose()
    {
        Operations.Dispose();
        _recording?.Dispose();
        Feed?.Dispose();
        _clocks.ForEach(clock => clock.Dispose());
    }

    /// <param name="host">Of the node.</param>
    /// <param name="firstIncarnation">Of the roles' first boot.</param>
    /// <param name="seeds">Gives each role its dice.</param>
    internal void Start(RoleHost host, Func<long> firstIncarnation, Random seeds)
    {
        _system = host.System;
        var sharded = Scenario.ShardedKinds.IsEmpty ? null : StartSharding(host);
        _recording = host.Record(_setup.Recording);
        var roles = Placements.Zip(Roles, (placement, hosted) => SetupOf(placement, hosted, host, firstIncarnation, new Random(seeds.Next())))
            .ToList();
        _supervisor = host.System.ActorOf(Props.Create(() => new ScenarioActor(Plan.Label, roles, sharded)), Plan.Label);
        _setup.Started?.Invoke(host.System); // last: where a start fails, nothing of it goes on
    }

    /// <summary>Holds its time, or lets it run again.</summary>
    internal void Follow(TimePlan plan)
    {
        if (Time.Follow(plan) && _system is not null)
        {
            foreach (var role in Roles)
            {
                RoleDirectory.Of(_system).ActorOf(Plan.Label, role.Address)?.Tell(RoleActor.TimeRuns.Instance);
            }
        }
    }

    /// <summary>Ends the roles; their disks stay. Callers who wait are told.</summary>
    /// <exception cref="NodeBusy">They have not ended within the limit: as long as one of them runs, nobody else may have its disk.</exception>
    internal async Task Stop()
    {
        var began = Stopwatch.GetTimestamp();
        Operations.Stop($"{Name} on {_here}");
        await TidyBeforeEnd().ConfigureAwait(false);
        if (_supervisor is not null && !await _supervisor.GracefulStop(_stopLimit).ConfigureAwait(false))
        {
            throw new NodeBusy($"{Name} did not stop on {_here} within {_stopLimit.TotalSeconds:0.#} s: a turn or a disk write is still running.");
        }

        if (_setup.Stopped is { } stopped && _system is not null)
        {
            var left = _stopLimit - Stopwatch.GetElapsedTime(began);
            await stopped(_system, left > TimeSpan.Zero ? left : TimeSpan.Zero).ConfigureAwait(false);
        }

        Dispose();
    }

    /// <summary>Has the roles' disks give back their room, once. What takes too long is done after their next boot.</summary>
    internal Task TidyBeforeEnd() => _tidying.Value;

    private async Task TidyDisks()
    {
        if (_system is null)
        {
            return;
        }

        List<Task> tidied = [];
        foreach (var actor in Roles.Select(role => RoleDirectory.Of(_system).ActorOf(Plan.Label, role.Address)).OfType<IActorRef>())
        {
            var tidy = new DiskActor.Tidy();
            actor.Tell(tidy);
            tidied.Add(tidy.Done.Task);
        }

        Task over = Task.WhenAny(Task.WhenAll(tidied), _system.WhenTerminated);
        await over.WaitAsync(_stopLimit / 2).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private ShardedScenario StartSharding(RoleHost host)
    {
        if (_setup.Entities is not { } database || !ShardingSetup.IsOn(host.System.Settings.Config))
        {
            throw new NodeRefusal($"{Name} has sharded entities, which need node processes that were started with {ShardingSetup.Setting} = on.");
        }

        database.Check(_setup.CreatesEntities);
        ShardedHost.Of(host.System).Start(_here);
        return new ShardedScenario(_here, Plan, Scenario.ShardedKinds, database, host.Links, host.Trace.Of(Name), Roles);
    }

    private RoleSetup SetupOf(Placement placement, HostedRole hosted, RoleHost host, Func<long> firstIncarnation, Random random)
    {
        var boots = 0;
        var roles = ClockRoles.Of(_setup.Plan, _setup.Scenario);
        var clock = new RoleClock(roles, placement.Address, host.ClockFileOf(Name, placement.Address));
        _clocks.Add(clock);
        return new RoleSetup(
            Plan.Label,
            $"{Plan.Disks}/{placement.Address}",
            placement.Address,
            placement.Role,
            new RolePost(host.System, Plan.Label, Scenario, _here, host.Peers, host.Links) { Time = Time },
            hosted,
            Operations.Open(placement.Address.Role),
            host.Trace.Of(Name),
            clock,
            () => boots++ == 0 ? firstIncarnation() : host.NextIncarnation(),
            random,
            host.Limits,
            _recording,
            (effects, afterDisk) =>
            {
                if (CrashAt?.IsIn(effects, placement.Address, afterDisk) == true)
                {
                    host.EndProcess();
                }
            },
            Scenario.HighlightOf,
            LostDisk.Advice(placement.Address.Node.Name, $"node stop {placement.Address.Node.Name}", _setup),
            host.Works)
        {
            Activity = Activity,
            HasRoom = host.HasRoom,
            Time = Time,
            ReadClock = () => host.Clock.Read(Name, Time),
            Log = (text, reading) => host.Log.Note($"{Name}/{placement.Address.Role}", text, clock, reading),
            Feed = Feed is null ? null : new RoleFeed(Feed, Scenario.Placements.ToList().IndexOf(placement), placement.Role),
        };
    }
}

/// <summary>What the roles of a node share.</summary>
internal sealed record RoleHost(
    ActorSystem System, IReadOnlyDictionary<NodeId, AkkaAddress> Peers, LinkControl Links, TraceRing Trace, NodeLimits Limits,
    Func<long> NextIncarnation, Func<RecordingPlan?, NodeRecording?> Record, Action EndProcess,
    string? ClockFolder, NodeClock Clock, EventLog Log)
{
    /// <inheritdoc cref="NodeSetup.HasRoom"/>
    public Func<bool> HasRoom { get; init; } = () => true;

    /// <summary>Computes for the roles of all scenarios.</summary>
    public WorkBench Works { get; } = new(Limits.WorkShare);

    /// <summary>Where a role's clocks are kept; null for a node that keeps nothing.</summary>
    public string? ClockFileOf(string scenario, Address role) =>
        ClockFolder is null ? null : Path.Combine(ClockFolder, Uri.EscapeDataString($"{scenario} {role.Role}"));
}
