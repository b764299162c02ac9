using ActorLab.Bank;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;
using Akka.Actor;

namespace ActorLab.BrowserBank;

/// <summary>One run of a <see cref="BranchApplication"/>. It creates each node's actor system, and opens a branch in it.</summary>
internal sealed class BranchRun : IApplicationRun
{
    private readonly LiveCluster _cluster;
    private readonly Dictionary<NodeProcess, Branch> _branches = [];
    private readonly Dictionary<NodeProcess, NodeReplica> _replicas = [];

    public BranchRun(LiveCluster cluster)
    {
        _cluster = cluster;
        Users = new AppWatch(cluster.Judges, startsEmpty: true);
        Customers = new Customers(cluster.Loop, Setup, Users, BranchOf);
        Tuning = Setup.HasBank ? ClusterTuning.None : NodeReplica.Tuning;
    }

    public Customers Customers { get; }

    /// <summary>For the nodes that start from now on.</summary>
    public ClusterTuning Tuning { get; set; }

    public int FirstNodes => Setup.Nodes;

    public AppWatch Users { get; }

    public bool HasClients => true;

    public string? Ending { get; private set; }

    private ClusterSetup Setup => _cluster.Setup;

    public static BranchRun Of(LiveCluster cluster) => (BranchRun)cluster.Application;

    /// <summary>Null until the node's actors have started.</summary>
    public Branch? BranchOf(RunningNode node) => _branches.GetValueOrDefault(node.Process);

    /// <summary>Null outside lessons, and until the node's actors have started.</summary>
    public NodeReplica? ReplicaOf(RunningNode node) => _replicas.GetValueOrDefault(node.Process);

    public Func<Task> Prepare(RunningNode node) => () => Run(node);

    public AkkaFrame Look(AkkaFrame frame, List<RunningNode> living)
    {
        Customers.Serving = living.FindAll(node => node.IsUp && BranchOf(node) is not null);
        return Setup.Lesson is null ? frame : frame with { Values = HeldValues.Of(this, living, _cluster.Stores) };
    }

    public LiveVerdict[] Verdicts(long now) => Customers.Answers?.AddTo(Users.Verdicts(now), now) ?? Users.Verdicts(now);

    private async Task Run(RunningNode node)
    {
        try
        {
            var settings = new BranchSettings(_cluster.Settings).For(node.Name, NodeAddresses.Ports.Keys.Take(Setup.Nodes), Tuning);
            var system = (ExtendedActorSystem)ActorSystem.Create(BankSettings.SystemName, settings);
            node.Attach(system, _cluster.Judges, Setup.Nodes);
            if (Setup.HasBank)
            {
                _branches[node.Process] = await Branch.Open(system).ConfigureAwait(false);
            }

            if (Setup.Lesson is not null)
            {
                _replicas[node.Process] = new NodeReplica(_cluster.Loop, node.Process, system, Setup.HasBank);
            }

            await system.WhenTerminated.ConfigureAwait(false);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            var cause = SafeText.Shorten(error.GetBaseException().Message, 300).TrimEnd('.');
            Ending ??= $"{node.Name} cannot start with these settings: {cause}.";
        }
    }
}
