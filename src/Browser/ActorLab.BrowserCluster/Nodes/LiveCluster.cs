using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.BrowserCluster;

/// <summary>The nodes of one run, with their faults and judges. It only goes forward, and a new one ends it.</summary>
public sealed partial class LiveCluster : IPlayedNodes
{
    private static readonly TimeSpan StartsWithin = TimeSpan.FromMilliseconds(400);

    private readonly OrderedDictionary<string, RunningNode> _nodes = [];

    /// <summary>Taken since the last look. A node's last one has the news of its end.</summary>
    private readonly List<NodeSnapshot> _snapshots = [];

    /// <param name="setup">What the run starts from.</param>
    /// <param name="settings">The reader's own.</param>
    /// <param name="isOfProgram">See <see cref="ClusterMessages"/>.</param>
    /// <param name="begin">Makes what the nodes run.</param>
    /// <param name="variation">Null for a run that the page shows.</param>
    public LiveCluster(
        ClusterSetup setup, NodeSettings settings, Func<System.Reflection.Assembly, bool>? isOfProgram,
        Func<LiveCluster, IApplicationRun> begin, RunVariation? variation = null)
    {
        Setup = setup;
        Settings = settings;
        Loop = new EventLoop(setup.Seed) { Variation = variation };
        Messages = new ClusterMessages(this, isOfProgram);
        SharedStatics.Reset(setup.Seed);
        AgentEvent.Sink = (kind, subject, text) =>
            Judges.Hear(NodeProcess.Current.Name, new AgentEvent(Reported.Now, kind, subject, text));
        CurrentProcess.Killer = () => End(this[NodeProcess.Current.Name], isOrderly: false);
        Application = begin(this);
        foreach (var name in NodeAddresses.Ports.Keys.Take(Application.FirstNodes))
        {
            Start(name);
        }
    }

    public ClusterSetup Setup { get; }

    public NodeSettings Settings { get; }

    public IApplicationRun Application { get; }

    public EventLoop Loop { get; }

    public ClusterMessages Messages { get; }

    /// <summary>What the program prints and logs.</summary>
    public OwnLog? Log { get; set; }

    public LoopNetwork Network { get; } = new();

    public RunStores Stores { get; } = new();

    public NodeJudges Judges { get; } = new();

    public IInspectedNodes Inspected => new InProcessNodes(node => this[node].View);

    public List<Playground.Reply> Waiting { get; } = [];

    public ClusterWatch Inspector { get; } = new() { ClockOffset = _ => 0 };

    /// <summary>The newest process of each node, which may have ended.</summary>
    public IReadOnlyList<RunningNode> Nodes => _nodes.Values;

    public Set<NodeId> Ids => [.. _nodes.Keys.Select(name => new NodeId(name))];

    /// <summary>Null if the page has no room for another node.</summary>
    public string? NextName => NodeAddresses.Ports.Keys.ElementAtOrDefault(Nodes.Count);

    public RunningNode this[string name] => _nodes[name];

    /// <summary>The name of the node with an Akka address; null if there is none.</summary>
    public string? NodeAt(string address) => _nodes.Keys.FirstOrDefault(name => $"{Network.AddressOf(name)}" == address.TrimEnd('/'));

    /// <summary>The named node, or else the first that runs.</summary>
    /// <exception cref="CommandFailed">It cannot answer.</exception>
    public RunningNode Asked(string? name) =>
        Nodes.FirstOrDefault(node => node.Life == NodeState.Running && node.Name == (name ?? node.Name))
        ?? throw new CommandFailed(name is null ? "No node is running." : $"{name} is {this[name].Life.ToWord()}, so it cannot answer.");

    public void Start(string name)
    {
        var node = Add(name, host: null);
        var run = Application.Prepare(node);
        Loop.After(Loop.DrawUpTo(StartsWithin), node.Process, () =>
            run().ContinueWith(_ => End(node, isOrderly: true), TaskScheduler.Default));
    }

    /// <summary>Makes a node for a further actor system of a program. It takes its place from an earlier life, if it had one.</summary>
    /// <exception cref="NotSupportedException">There is no room.</exception>
    public RunningNode AddGuest(RunningNode host) => Add(
        Nodes.FirstOrDefault(node => node.Host?.Name == host.Name && node.Process.IsDead)?.Name ?? NextName
            ?? throw new NotSupportedException($"A page runs at most {NodeAddresses.MaxNodes} actor systems with remoting."),
        host);

    public Sight See(AkkaFrame? beforeHalt)
    {
        var akka = beforeHalt is null
            ? Look()
            : beforeHalt with { Now = Reported.Now, OwnLog = beforeHalt.OwnLog is null ? null : Log?.Lines };
        var requests = Application.Users.Requests;
        var struck = Struck;
        Struck = null;
        return new Sight(akka, Messages.Cut(), Application.Verdicts(akka.Now), requests.Totals, Loop.TraceHash)
        {
            Rate = Application.HasClients ? Setup.Rate : null,
            Periods = requests.Periods,
            Operations = requests.Last,
            Ending = Application.Ending,
            ExitCode = Application.ExitCode,
            Struck = struck,
            Progress = Loop.Busy.InARow == 0 ? null : $"The program is busy: {Messages.Recorder.HopCount:N0} messages so far.",
        };
    }

    /// <summary>Reads the nodes, and tells the judges and the application.</summary>
    public AkkaFrame Look()
    {
        var living = Nodes.Where(node => !node.Process.IsDead).ToList();
        living.FindAll(node => node.Life == NodeState.Running).ForEach(TakeSnapshot);
        var frame = Inspect([.. Nodes.Where(node => !node.IsStandalone).Select(node => new NodeFrame(node.Name, node.Life))]);
        _snapshots.Clear();

        var hasFaults = !InForce.Links.IsEmpty || !InForce.OfJournals.IsEmpty || living.Exists(node => node.IsDisturbed)
            || Messages.Faults.AreInForce || !_services.Values.All(FaultSpans.IsRepair)
            || InForce.Cuts.Any(cut => !HasEnded(cut.From) && !HasEnded(cut.To));
        Judges.IsDisturbed |= hasFaults || living.Count < Nodes.Count;
        Application.Users.Look(
            frame.Now, [.. frame.Nodes.Where(node => node.Life != NodeState.Down).Select(ViewOf)], hasFaults, living.Count < Nodes.Count);
        frame = frame with
        {
            Nodes = [.. Nodes.Select(node => Array.Find(frame.Nodes, member => member.Name == node.Name) ?? StandaloneOf(node))],
            Starved = [.. living.Where(node => node.IsStarved).Select(node => node.Name)],
        };
        return Application.Look(frame, living);
    }

    private static SeenCluster ViewOf(AkkaNode node) => new(
        node.Name, node.View?.Gossip.Members.Select(member => new SeenMember(member.Node, member.Status, member.IsReachable)).ToList());

    private static AkkaNode StandaloneOf(RunningNode node) =>
        new(node.Name, node.Life, node.Life == NodeState.Paused, View: null) { IsStandalone = true };

    /// <summary>Without a cluster there is nothing to inspect, and the application explains the run.</summary>
    private AkkaFrame Inspect(NodeFrame[] members) => members.Length == 0
        ? new AkkaFrame(Reported.Now, [], [], [], [], [], [])
        : Inspector.Next(Reported.Now, members, _snapshots, InForce);

    private RunningNode Add(string name, RunningNode? host)
    {
        var node = new RunningNode(Loop, new NodeProcess(name, Network, Stores)) { Host = host };
        _nodes[name] = node;
        Messages.Watch(node.Process);
        Distribute();
        return node;
    }

    private void TakeSnapshot(RunningNode node)
    {
        if (node is { View: { } view, Membership: not null })
        {
            _snapshots.Add(view.Snapshot(Inspector.CursorOf(node.Name)));
        }
    }
}
