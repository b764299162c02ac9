using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The simulated processes of an application. Like an orchestrator, it starts again those that end by themselves.</summary>
internal sealed class SimulatedCluster
{
    private const int FirstPort = 2551;

    private static readonly TimeSpan StartLimit = TimeSpan.FromSeconds(90), RestartAfter = TimeSpan.FromSeconds(1);

    private readonly World _world = World.Current;
    private readonly OrderedDictionary<string, SimulatedNode> _nodes = [];
    private readonly Dictionary<string, int> _ports;
    private readonly string _folder;
    private bool _isUp;

    /// <param name="application">What runs.</param>
    /// <param name="folder">For the files of this run. No other run has its name.</param>
    /// <param name="recording">Is told what happens.</param>
    public SimulatedCluster(Application application, string folder, RunRecording recording)
    {
        (Application, _folder, Recording, Network) = (application, folder, recording, new SimulatedTcp(_world));
        _ports = Ids.Index().ToDictionary(one => one.Item.Name, one => FirstPort + one.Index);
        Reports = new(_ports.Count, port => _ports.FirstOrDefault(node => $"{node.Value}" == port).Key ?? $"port {port}");
        recording.Follow(Reports, Network);
    }

    /// <summary>A process is about to take its first step.</summary>
    public event Action<SimulatedNode>? Starting;

    public Application Application { get; }

    public Set<NodeId> Ids => NodeId.Range(Application.Nodes.Count).ToSet();

    public AgentReports Reports { get; }

    public RunRecording Recording { get; }

    public SimulatedTcp Network { get; }

    /// <summary>The last process of each node.</summary>
    public IEnumerable<SimulatedNode> Nodes => _nodes.Values;

    /// <summary>The first process that ended by itself; null if none has.</summary>
    public RunFinding? Mishap { get; private set; }

    /// <summary>What a new process must obey from its start.</summary>
    public Func<NodeId, AgentFaults> FaultsFor { get; set; } = _ => new(0, [], [], [], null);

    public SimulatedNode this[NodeId node] => _nodes[node.Name];

    /// <summary>Starts all nodes, and waits until they are members.</summary>
    /// <returns>How long a cut must last before this cluster gives up on a node.</returns>
    public async Task<TimeSpan> Start()
    {
        Application.Nodes.DistinctBy(program => program.Path).ToList().ForEach(program => LoadedProgram.Of(Application, program).Reset());
        Ids.ToList().ForEach(Start);
        while (Nodes.FirstOrDefault(node => node.Status() is not ("Up", true)) is { } late)
        {
            if (_world.Now > StartLimit)
            {
                throw new CannotSimulate($"{late.Name} is not up after {StartLimit.TotalSeconds} s of virtual time{LastWords(late)}: "
                    + "check what its start waits for.");
            }

            await Task.Delay(250).ConfigureAwait(false);
        }

        _isUp = true;
        _ = KeepFounded();
        return TimeSpan.Parse((string)Nodes.First().Peek("GET", "patience")!, System.Globalization.CultureInfo.InvariantCulture);
    }

    /// <summary>Does nothing if the node is not down.</summary>
    public void Start(NodeId id)
    {
        var name = id.Name;
        var last = _nodes.GetValueOrDefault(id.Name);
        var program = Application.Nodes[_ports[id.Name] - FirstPort];
        if (last is { Process.IsDead: false })
        {
            return;
        }

        var process = new SimulatedProcess(_world, name);
        var incarnation = (last?.Incarnation ?? 0) + 1;
        var channel = new AgentChannel(process, Network)
        {
            ConfigJson = AgentJson.Write(ConfigOf(id, incarnation, program)),
            Arguments = [.. program.Arguments, .. Application.Request.Arguments],
            OnEvent = (kind, subject, text) => Hear(process, new AgentEvent(TraceRing.Now, (AgentEventKind)kind, subject, text)),
        };
        var node = _nodes[name] = new SimulatedNode(channel, incarnation);
        Application.VariablesOf(name, program).ToList().ForEach(pair => process.Variables[pair.Key] = pair.Value);
        process.Print = line => Recording.Print(process, node.LastLine = line);
        process.Ended += (code, uncaught) => Ended(node, code, uncaught);
        Starting?.Invoke(node);
        if (last is not null)
        {
            Recording.Note(name, TraceKind.Restart, $"{name} starts again");
        }

        _world.Post(process, () => LoadedProgram.Of(Application, program).Start(channel));
    }

    /// <summary>What each node is doing, and how it sees the others.</summary>
    public string Describe() => string.Join(' ', Nodes.Select(node => node.Peek("GET", "status")?["members"]!.AsArray() switch
    {
        null => $"{node.Name} is {(node.Process.IsDead ? "down" : "starting")}.",
        [] => $"{node.Name} is in no cluster.",
        var members => $"{node.Name}{(node.IsRunning ? "" : ", paused,")} sees " + string.Join(", ", members.Select(member =>
            $"{member!["node"]} {member["status"]}{((bool)member["reachable"]! ? "" : " and unreachable")}")) + ".",
    }));

    private static string LastWords(SimulatedNode node) =>
        node.LastLine.Length == 0 ? "" : $" after printing \"{SafeText.Shorten(node.LastLine, 300)}\"";

    private AgentConfig ConfigOf(NodeId node, int incarnation, ProgramManifest program) => new()
    {
        Node = node.Name,
        Incarnation = incarnation,
        Ports = _ports,
        ControlPort = 0,
        HttpPort = 80,

        // As on processes, a node founds a cluster only if no other can be in one.
        Seeds = Application.Request.KeepsSeeds ? null
            : Nodes.All(other => other.Process.IsDead) ? [node.Name]
            : [.. _ports.Keys.Where(other => other != node.Name)],
        Roles = program.Roles,
        SameProgram = Application.NodesLike(node.Name),
        Settings = new(Application.Request.Settings),
        Folder = _folder,
        TokenFile = "",
        ParentPid = 0,
        Description = Application.Description,
        Faults = FaultsFor(node),
    };

    private void Hear(SimulatedProcess process, AgentEvent told)
    {
        if (process.IsDead)
        {
            return;
        }

        var node = _nodes[process.Name];
        _world.As(_world.Driver, () => Reports.Hear(node.Name, told));
        Recording.Hear(node.Name, told);
        node.IsOrdered |= told.Kind == AgentEventKind.Killed;
        node.Cause ??= told.Kind == AgentEventKind.Ending ? AgentReports.CauseOf(told.Subject) : null;
        if (told.Kind == AgentEventKind.Refusal)
        {
            _world.End(DoesNotStart(node, told.Text));
        }
    }

    private CannotSimulate DoesNotStart(SimulatedNode node, string why) => new(
        $"{Path.GetFileNameWithoutExtension(Application.Nodes[_ports[node.Name] - FirstPort].Path)} does not start as {node.Name}: "
        + $"{char.ToLowerInvariant(why[0])}{why[1..]}");

    private void Ended(SimulatedNode node, int code, Exception? uncaught)
    {
        Reports.SingleInstanceJudge.Hear(node.Name, new AgentEvent(TraceRing.Now, AgentEventKind.Ending, "", ""));
        Reports.SingleInstanceJudge.Ended(node.Name);
        var cause = uncaught?.GetBaseException();
        var how = cause is null
            ? $"exited with code {code}{LastWords(node)}"
            : $"threw {cause.GetType().Name}: {SafeText.Shorten(cause.Message.TrimEnd('.'), 400)}";
        Recording.Print(_world.Driver, uncaught?.ToString(), node.Name);
        Recording.Note(node.Name, code == 0 ? TraceKind.Stop : TraceKind.Crash, node switch
        {
            { IsOrdered: true } => code == SimulatedProcess.Killed ? $"{node.Name} is killed" : $"{node.Name} has stopped",
            { Cause: { } why } => $"{node.Name} ends, because {why}",
            _ => $"{node.Name} {how}",
        });
        if (!_isUp)
        {
            _world.End(DoesNotStart(node, $"it {how}, and a node must keep running: pass what it needs with --arg and --env."));
        }
        else if (!node.IsOrdered)
        {
            Mishap ??= node.Cause is not null ? null
                : new(AppJudges.KeepRunning, Basis.Nodes, RunVerdict.Broken, $"{node.Name} {how}.") { At = TraceRing.Now };
            _world.After(RestartAfter, _world.Driver, () =>
            {
                if (_nodes[node.Name] == node)
                {
                    Start(new NodeId(node.Name));
                }
            });
        }
    }

    /// <summary>When all members have ended while others were waiting to join them, one of those founds the next cluster.</summary>
    private async Task KeepFounded()
    {
        for (var rounds = 0; !Application.Request.KeepsSeeds;)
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
