using ActorLab.Applications;
using ActorLab.Bank;
using ActorLab.Core;
using ActorLab.Lab;
using Akka.Actor;

namespace ActorLab.BrowserBank;

/// <summary>One run of a <see cref="BranchApplication"/>. It creates each node's actor system, and opens a branch in it.</summary>
internal sealed class BranchRun : IApplicationRun
{
    private readonly LiveCluster _cluster;
    private readonly OwnLog? _own;
    private readonly LongAwaits? _awaits;
    private readonly Dictionary<NodeProcess, object> _branches = [];
    private readonly Dictionary<NodeProcess, NodeReplica> _replicas = [];

    public BranchRun(LiveCluster cluster, BranchCode code)
    {
        _cluster = cluster;
        _own = cluster.Log = code.Own is null ? null : new OwnLog([code.Own]);
        _awaits = _own is null ? null : new LongAwaits(_own);
        Code = code;
        Users = new AppWatch(cluster.Judges, startsEmpty: true);
        Customers = new Customers(cluster.Loop, Setup, Users, code, BranchOf);
        Tuning = Setup.HasBank ? ClusterTuning.None : NodeReplica.Tuning;
    }

    public BranchCode Code { get; }

    public Customers Customers { get; }

    /// <summary>For the nodes that start from now on.</summary>
    public ClusterTuning Tuning { get; set; }

    public int FirstNodes => Setup.Nodes;

    public AppWatch Users { get; }

    public bool HasClients => _own is null || Setup.Rate > 0;

    public string? Ending { get; private set; }

    private ClusterSetup Setup => _cluster.Setup;

    public static BranchRun Of(LiveCluster cluster) => (BranchRun)cluster.Application;

    /// <summary>Null until the node's actors have started.</summary>
    public object? BranchOf(RunningNode node) => _branches.GetValueOrDefault(node.Process);

    /// <summary>Null outside lessons, and until the node's actors have started.</summary>
    public NodeReplica? ReplicaOf(RunningNode node) => _replicas.GetValueOrDefault(node.Process);

    public Func<Task> Prepare(RunningNode node) => () => Run(node);

    public AkkaFrame Look(AkkaFrame frame, List<RunningNode> living)
    {
        Customers.Serving = living.FindAll(node => node.IsUp && BranchOf(node) is not null);
        if (_own is not null)
        {
            _awaits!.Look(_cluster.Messages.State, reading: []);
            return frame with { OwnLog = _own.Lines };
        }

        return Setup.Lesson is null ? frame : frame with { Values = HeldValues.Of(this, living, _cluster.Stores) };
    }

    public LiveVerdict[] Verdicts(long now) => Customers.Answers?.AddTo(Users.Verdicts(now), now) ?? Users.Verdicts(now);

    private async Task Run(RunningNode node)
    {
        try
        {
            var settings = new BranchSettings(_cluster.Settings, Code.Own)
                .For(node.Name, NodeAddresses.Ports.Keys.Take(Setup.Nodes), Tuning);
            var system = (ExtendedActorSystem)ActorSystem.Create(BankSettings.SystemName, settings);
            node.Attach(system, _cluster.Judges, Setup.Nodes);
            _own?.Watch(system, node.Name);
            if (Setup.HasBank && await Code.Open(system).ConfigureAwait(false) is { } branch)
            {
                _branches[node.Process] = branch;
            }

            if (Setup.Lesson is not null)
            {
                _replicas[node.Process] = new NodeReplica(_cluster.Loop, node.Process, system, Setup.HasBank);
            }

            await system.WhenTerminated.ConfigureAwait(false);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var cause = _own is null ? "these settings" : "this code and these settings";
            Ending ??= $"{node.Name} cannot start with {cause}: {SafeText.Shorten(error.GetBaseException().Message, 300).TrimEnd('.')}.";
        }
    }
}
