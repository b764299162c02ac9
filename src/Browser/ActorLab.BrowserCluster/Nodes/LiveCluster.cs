using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.BrowserCluster;

/// <summary>The nodes of one run, with their faults, customers and judges. It only goes forward, and a new one ends it.</summary>
internal sealed partial class LiveCluster
{
    private static readonly TimeSpan StartsWithin = TimeSpan.FromMilliseconds(400);

    private readonly Dictionary<Akka.Actor.Address, LoopTransport> _listeners = [];
    private readonly SharedDatabase _database = new();
    private readonly OrderedDictionary<string, RunningNode> _nodes = [];
    private readonly NodeJudges _judges = new();
    private readonly NodeSettings _settings;
    private readonly string[] _firstNodes;
    private readonly ClusterSetup _setup;
    private readonly OwnActors? _own;

    /// <summary>Taken since the last look. A node's last one has the news of its end.</summary>
    private readonly List<NodeSnapshot> _snapshots = [];

    public LiveCluster(ClusterSetup setup, NodeSettings settings)
    {
        Application = new Application(setup.Code);
        if (Application.Own is { } own)
        {
            _own = new OwnActors(own);
            System.Console.SetOut(_own.Log);
        }

        Loop = new EventLoop(setup.Seed) { HasOwnCode = setup.Code is not null };
        SharedStatics.Reset(setup.Seed);
        AgentEvent.Sink = (kind, subject, text) =>
            _judges.Hear(NodeProcess.Current.Name, new AgentEvent(Reported.Now, kind, subject, text));
        CurrentProcess.Killer = () => End(this[NodeProcess.Current.Name], isOrderly: false);
        Users = new AppWatch(_judges, startsEmpty: true);
        Customers = new Customers(Loop, setup, Users, Application);
        _settings = settings;
        _setup = setup;
        Tuning = setup.HasBank ? BankTuning.None : NodeReplica.Tuning;
        _firstNodes = [.. NodeAddresses.Ports.Keys.Take(setup.Nodes)];
        Array.ForEach(_firstNodes, Start);
    }

    public Application Application { get; }

    public EventLoop Loop { get; }

    public AppWatch Users { get; }

    public Customers Customers { get; }

    /// <summary>For the nodes that start from now on.</summary>
    public BankTuning Tuning { get; set; }

    /// <summary>The commands that have not ended yet.</summary>
    public List<Playground.Reply> Waiting { get; } = [];

    public ClusterWatch Inspector { get; } = new() { ClockOffset = _ => 0 };

    /// <summary>The newest process of each node, which may have ended.</summary>
    public IReadOnlyList<RunningNode> Nodes => _nodes.Values;

    public Set<NodeId> Ids => [.. _nodes.Keys.Select(name => new NodeId(name))];

    public RunningNode this[string name] => _nodes[name];

    /// <summary>The name of the node with an Akka address; null if there is none.</summary>
    public string? NodeAt(string address) => _nodes.Keys.FirstOrDefault(name => $"{NodeAddresses.Of(name)}" == address.TrimEnd('/'));

    /// <summary>The named node, or else the first that runs.</summary>
    /// <exception cref="CommandFailed">It cannot answer.</exception>
    public RunningNode Asked(string? name) =>
        Nodes.FirstOrDefault(node => node.Life == NodeState.Running && node.Name == (name ?? node.Name))
        ?? throw new CommandFailed(name is null ? "No node is running." : $"{name} is {this[name].Life.ToWord()}, so it cannot answer.");

    public void Start(string name)
    {
        var node = new RunningNode(Loop, new NodeProcess(name, _listeners, _database), Application, _own?.Log);
        _nodes[name] = node;
        Distribute();
        Loop.After(Loop.DrawUpTo(StartsWithin), node.Process, () =>
            node.Run(_settings.For(name, _firstNodes, Tuning), _judges, _setup)
                .ContinueWith(_ => End(node, isOrderly: true), TaskScheduler.Default));
    }

    public void EraseJournal()
    {
        _database.Erase();
        Users.ForgetWrites();
    }

    /// <summary>Reads the nodes, and tells the judges and the customers. A replay must look at the same times.</summary>
    public AkkaFrame Look()
    {
        var living = Nodes.Where(node => !node.Process.IsDead).ToList();
        living.FindAll(node => node.Life == NodeState.Running).ForEach(TakeSnapshot);
        var frame = Inspector.Next(Reported.Now, [.. Nodes.Select(node => new NodeFrame(node.Name, node.Life))], _snapshots, InForce);
        _snapshots.Clear();

        var hasFaults = !InForce.Links.IsEmpty || !InForce.OfJournals.IsEmpty || living.Exists(node => node.IsDisturbed)
            || InForce.Cuts.Any(cut => !this[cut.From.Name].Process.IsDead && !this[cut.To.Name].Process.IsDead);
        _judges.IsDisturbed |= hasFaults || living.Count < Nodes.Count;
        Users.Look(
            frame.Now, [.. frame.Nodes.Where(node => node.Life != NodeState.Down).Select(ViewOf)], hasFaults, living.Count < Nodes.Count);
        Customers.Serving = living.FindAll(Serves);
        return frame with
        {
            Starved = [.. living.Where(node => node.IsStarved).Select(node => node.Name)],
            Values = ValuesOn(living),
            OwnLog = _own?.Log.Lines,
        };
    }

    private static bool Serves(RunningNode node) => node is
    {
        Life: NodeState.Running, Branch: not null,
        Membership.SelfMember.Status: Akka.Cluster.MemberStatus.Up or Akka.Cluster.MemberStatus.WeaklyUp,
    };

    private static SeenCluster ViewOf(AkkaNode node) => new(
        node.Name, node.View?.Gossip.Members.Select(member => new SeenMember(member.Node, member.Status, member.IsReachable)).ToList());

    private HeldValue[]? ValuesOn(List<RunningNode> living)
    {
        if (_own is not null)
        {
            return [.. living.SelectMany(node => node.Membership is { System: var system } ? _own.On(node.Name, system) : [])];
        }

        return _setup.Lesson is null ? null : HeldValues.Of(living, _database);
    }

    private void TakeSnapshot(RunningNode node)
    {
        if (node.View is { } view)
        {
            _snapshots.Add(view.Snapshot(Inspector.CursorOf(node.Name)));
        }
    }
}
