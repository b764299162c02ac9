using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>One run of a reader's program: its processes, its output, and its checks.</summary>
internal sealed class ProgramRun : IApplicationRun
{
    private const string NoDeadlock = "No Deadlock";

    private const string NoSeeds =
        "The program names no seed nodes, so its nodes form no cluster. Set akka.cluster.seed-nodes, or press Join the nodes.";

    private const string VirtualTimes = "Times that the program prints are virtual: they do not measure its speed.";

    /// <summary>Somebody who starts a server and then its client takes a moment between the two.</summary>
    private static readonly TimeSpan BetweenPrograms = TimeSpan.FromSeconds(1);

    private static readonly TimeSpan LongIdle = TimeSpan.FromSeconds(10);

    private readonly LiveCluster _cluster;
    private readonly LoadedProgram _program;
    private readonly LongAwaits _awaits;
    private readonly SystemSettings _settings;

    /// <summary>The newest of each node that has a process of its own.</summary>
    private readonly OrderedDictionary<string, ProgramProcess> _processes = [];

    /// <summary>By node.</summary>
    private readonly OrderedDictionary<string, TestRun> _tests = [];

    private RunFinding? _crash;
    private RunFinding? _deadlock;
    private bool _hasJoined;

    public ProgramRun(LiveCluster cluster, LoadedProgram program)
    {
        _cluster = cluster;
        _program = program;
        Log = cluster.Log = new OwnLog(program.Assemblies);
        cluster.Loop.Warn = text => Log.Add(NodeProcess.Current.Name, "warn", text);
        cluster.Loop.Deadlocked = NoteDeadlock;
        _awaits = new LongAwaits(Log);
        _settings = new SystemSettings(cluster, program);
        NodeFolder.EraseAll();
        program.FakeData.Seed(cluster.Setup.Seed);
        ProgramProcess.RunOutside(cluster.Loop.Driver);

        // A reader's application may have other clients, other stores, and replicas that lag.
        Users = program.IsPrecompiledBank
            ? new(cluster.Judges, startsEmpty: true)
            : new(cluster.Judges, startsEmpty: true, RecoveryTime.Min, hasOtherClients: true);
        if (program.IsBank && cluster.Setup.Lesson is not null)
        {
            Lesson = new LessonValues(cluster, node => _processes[node.Name].Agent.IsReady);
            Tuning = Lesson.Tuning;
        }

        WebHooks.Web = Web = program.IsWeb ? new TabWeb(cluster, _processes, program) : null;
        TestProjects.Run = RunTests;
        Clients = program.Manifest is null ? null : new DescribedClients(cluster, program, Users, ProcessOf, () => _crash);
    }

    public int FirstNodes => _program.Nodes.Count;

    public AppWatch Users { get; }

    /// <summary>Null without a description.</summary>
    public DescribedClients? Clients { get; }

    /// <summary>Null unless the program is a web application.</summary>
    public TabWeb? Web { get; }

    public OwnLog Log { get; }

    /// <summary>Null outside the lessons on the bank.</summary>
    public LessonValues? Lesson { get; }

    /// <inheritdoc cref="SystemSettings.Tuning"/>
    public ClusterTuning Tuning
    {
        set => _settings.Tuning = value;
    }

    public TabNodes Nodes => field ??= new(_cluster, ProcessOf);

    public bool HasTests => _program.HasTests;

    /// <summary>Whether random faults may strike it. A scenario has its own, and other programs need not survive any.</summary>
    public bool TakesStorms => _program.Manifest is { } manifest ? manifest.Demands.Scenario.Length == 0 : IsArrangedByLab;

    public bool HasClients => Clients is { HasWorkloads: true };

    /// <summary>Whether each node is one process of a cluster with the lab's addresses, as in a simulation.</summary>
    public bool IsArrangedByLab => _settings.HasLabAddresses && _cluster.Nodes.All(node => node.Host is null);

    /// <summary>Null if a saved spec would do what this run has done.</summary>
    public string? WhyNoSpec =>
        _program.HasTests ? "These are tests already: Download gives their files."
        : _cluster.Loop.IsShuffled && !IsArrangedByLab ? "A spec cannot repeat this order of messages: use Share."
        : _program.IsWeb && !IsArrangedByLab ? "A spec cannot repeat the requests to this web application: use Download and lab play."
        : _settings.LacksSeeds && !_hasJoined ? "A simulation would give these nodes seed nodes: join them first, or name some."
        : null;

    public IEnumerable<ProgramProcess> Processes => _processes.Values;

    public string? Ending =>
        !HasEnded ? Clients?.Failure
        : Crash is { } crash ? $"The program has crashed: {crash}"
        : _program.HasTests ? TestRun.SummaryOf(TestResults)
        : $"The program has ended, with exit code {ExitCode}.";

    public int? ExitCode => HasEnded && Crash is null ? _processes.GetAt(0).Value.ExitCode : null;

    /// <summary>A node that a fault has ended can be started again, so the run ends only when the program has ended by itself.</summary>
    private bool HasEnded => !_cluster.HasInjected && Processes.All(process => process.HasEnded);

    private string? Crash => Processes.Select(process => process.Crash).FirstOrDefault(crash => crash is not null);

    private List<RunFinding> TestResults => [.. _tests.Values.SelectMany(tests => tests.Results)];

    private bool HasCluster => _cluster.Nodes.Any(node => node.Membership is not null) || _settings.HasLabAddresses;

    public Func<Task> Prepare(RunningNode node)
    {
        var place = _cluster.Nodes.Index().First(other => other.Item == node).Index;
        var start = _program.Nodes[Math.Min(place, _program.Nodes.Count - 1)];
        var waits = _program.Manifest is null && place < _program.Nodes.Count && !_processes.ContainsKey(node.Name);
        var process = new ProgramProcess(_cluster, node, _program, start, _settings, Log);
        _processes[node.Name] = process;
        process.Agent.ServiceRequests = host => Web?.Services.GetValueOrDefault(host)?.Received.ToList();
        node.IsStandalone = !_settings.HasLabAddresses && !_program.IsBank;
        return async () =>
        {
            await Task.Delay(waits ? place * BetweenPrograms : TimeSpan.Zero).ConfigureAwait(false);
            await process.Run().ConfigureAwait(false);
            if (process.Crash is { } crash)
            {
                _crash ??= new RunFinding(AppJudges.KeepRunning, Basis.Nodes, VerdictKind.Violated, crash) { At = Reported.Now };
            }
        };
    }

    public AkkaFrame Look(AkkaFrame frame, List<RunningNode> living)
    {
        string[] reading = [.. _processes.Values.Where(process => process.IsReading).Select(process => process.Name)];
        if (_deadlock is null)
        {
            _awaits.Look(_cluster.Messages.State, reading);
        }

        var canJoin = Joiners().Count > 0;
        _hasJoined |= canJoin && _cluster.Nodes.Any(IsMember);
        return frame with
        {
            OwnLog = _program.IsPrecompiledBank ? null : Log.Lines, // It prints nothing, and its dead letters would hide the events.
            Values = Lesson?.Look(living),
            Explanation = canJoin && !_hasJoined ? [new(AkkaTopic.Calm, [], NoSeeds)]
                : frame.Explanation.Length > 0 ? frame.Explanation
                : [new(AkkaTopic.Calm, [], Explain(living, reading))],
            Program = new ProgramFrame([.. _settings.Replaced], reading, Clients?.Phase ?? ClientsPhase.None)
            {
                CanJoin = canJoin,
                ClockRemark = _cluster.Loop.IsClockRead && Log.Printed.Count > 0 && !_program.IsPrecompiledBank ? VirtualTimes : null,
                Forms = Web?.Forms,
            },
        };
    }

    /// <summary>Does what seed nodes would do: the nodes that are in no cluster join a member, or else the first of them.</summary>
    /// <returns>The node that they join.</returns>
    /// <exception cref="CommandFailed">There is no such node.</exception>
    public string JoinAll()
    {
        var joiners = Joiners();
        var member = joiners.Count == 0
            ? throw new CommandFailed("No node waits to be joined.")
            : _cluster.Nodes.FirstOrDefault(IsMember) ?? joiners[0];
        joiners.ForEach(node => node.Membership!.JoinSeedNodes([member.Membership!.SelfAddress]));
        _hasJoined = true;
        return member.Name;
    }

    public Application ToApplication() => _program.ToApplication(_cluster);

    /// <inheritdoc cref="EventLoop.Shuffle"/>
    public void Shuffle(long seed) => _cluster.Loop.Shuffle(seed);

    public RunFinding[] Verdicts(long now)
    {
        if (_program.HasTests)
        {
            return [.. TestResults.Append(_crash).OfType<RunFinding>()]; // A test may break its actors on purpose.
        }

        var ofNodes = _cluster.Judges.JudgeCluster(now).Where(finding => finding.Name != SingleInstanceJudge.Name);
        var failures = ofNodes.Append(_crash).Append(_deadlock).OfType<RunFinding>().Where(finding => finding.IsBroken).ToList();
        var claims = _cluster.Judges.JudgeClaims(_program.Manifest?.Demands.Claims ?? []);
        List<RunFinding> verdicts = [.. failures.Concat(claims).Select(finding => finding with { At = finding.At ?? now })];

        // The checks of members and instances would be wrong about a program that forms several clusters.
        var clusters = _cluster.Nodes.Select(node => node.Membership?.System.Name).OfType<string>().Distinct();
        var isOneCluster = HasCluster && clusters.Count() < 2;
        var watched = WatchedOrders.Verdicts(Users, _program.Manifest?.Workloads ?? [], now, "client finish ends the run, and checks it")
            .Where(verdict => verdict.Name switch
            {
                SingleInstanceJudge.Name or WholeCluster.Name => isOneCluster,
                LastingOutages.Name => HasClients && HasCluster,
                _ => true,
            });
        verdicts.AddRange(watched);
        if (_deadlock is null && AskDeadlocks.Describe(_cluster.Messages.State, Reported.Now) is { } circle)
        {
            verdicts.Add(new RunFinding(NoDeadlock, Basis.Actors, VerdictKind.Undecided, circle));
        }

        if (failures.Count == 0)
        {
            verdicts.Add(WatchedOrders.NoFailureSeen);
        }

        return Clients?.Revise(verdicts, now) ?? [.. verdicts];
    }

    private static bool IsMember(RunningNode node) => node is { Life: NodeState.Running, Membership.State.Members.Count: > 0 };

    private List<RunningNode> Joiners() => !_settings.LacksSeeds ? []
        : [.. _cluster.Nodes.Where(node => node is { Life: NodeState.Running, Membership.IsTerminated: false } && !IsMember(node))];

    private void NoteDeadlock(string sentence)
    {
        Log.Add(NodeProcess.Current.Name, "warn", sentence);
        _deadlock ??= new RunFinding(NoDeadlock, Basis.Actors, VerdictKind.Violated, sentence) { At = Reported.Now };
    }

    private Task<int> RunTests()
    {
        var process = ProgramProcess.Current!;
        var tests = _tests[process.Name] = new TestRun(process.Start.Program, process.Name, Log, new ProbeMessages(_cluster.Messages));
        return tests.Run();
    }

    private string Explain(List<RunningNode> living, string[] reading)
    {
        if (living.Count == 0)
        {
            return "No process is running.";
        }

        if (reading.Length > 0)
        {
            return $"{string.Join(" and ", reading)} can take a line of input.";
        }

        return _cluster.Loop.Now - CodeGuard.LastRun >= LongIdle
            ? $"The program waits, perhaps for ever: none of its code has run since second {(long)CodeGuard.LastRun.TotalSeconds}."
            : "The program runs without a cluster.";
    }

    private ProgramProcess? ProcessOf(string node) => _processes.GetValueOrDefault(node);
}
