using ActorLab.Core;
using ActorLab.Workbench;
using Akka.Cluster;
using Direction = Akka.Remote.Transport.ThrottleTransportAdapter.Direction;

namespace ActorLab.Testing;

/// <summary>Injects faults into a <see cref="MultiNodeLabSpec"/>. A task completes when its fault is in force on all nodes.</summary>
public sealed class LabConductor
{
    /// <summary>Enough for a split-brain resolver with Akka's default times.</summary>
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromMinutes(2);

    private readonly LabSpec _spec;
    private readonly IFaultHost _host;

    /// <summary>Several scripts may change the cuts at once.</summary>
    private readonly SemaphoreSlim _cutting = new(1);

    internal LabConductor(LabSpec spec, IFaultHost host)
    {
        _spec = spec;
        _host = host;
    }

    /// <summary>Whether a node is running. One with plain actors also exits when its actor system ends.</summary>
    public bool IsUp(NodeId node) => _spec[node].IsUp;

    /// <summary>Drops all packets that a node sends to a target, receives from it, or both. Other links stay as they are.</summary>
    public Task BlackholeAsync(NodeId node, NodeId target, Direction direction = Direction.Both) =>
        Cut(cuts => cuts.Union(Links(node, target, direction)));

    /// <summary>Lets those packets through again.</summary>
    public Task PassThroughAsync(NodeId node, NodeId target, Direction direction = Direction.Both) =>
        Cut(cuts => cuts.Except(Links(node, target, direction)));

    /// <summary>Separates these nodes from the rest. They still reach each other. It replaces all earlier partitions.</summary>
    public Task IsolateAsync(params Set<NodeId> nodes) => Cut(_ => Partition.Split(_host.Ids, [Known(nodes), _host.Ids.Except(nodes)]));

    /// <summary>Ends all partitions.</summary>
    public Task HealAsync() => Cut(_ => []);

    /// <summary>Replaces the rules that drop, delay or repeat the messages of an algorithm's roles.</summary>
    public Task SetLinkRulesAsync(params Seq<LinkRule> rules) => _spec.Setup.Scenario.Placements.IsEmpty
        ? throw new InvalidOperationException("Link rules act only on the messages of an algorithm's roles, and this spec has none.")
        : Inject(new FaultAction.SetLinks(rules));

    /// <summary>
    /// Crashes those of these nodes that are up, without leaving the cluster. Their scripts go on. Use it for both <c>Exit</c> and
    /// <c>Shutdown</c> of Akka's conductor.
    /// </summary>
    public Task ExitAsync(params Set<NodeId> nodes) => Inject([.. Known(nodes).Select(node => new FaultAction.Crash(node))]);

    /// <summary>
    /// Makes a node leave gracefully, as SIGTERM does: it hands over its singletons and shards, and then ends. Akka's
    /// <c>TestConductor.Shutdown</c> does not leave, and is like <see cref="ExitAsync"/>.
    /// </summary>
    public async Task ShutdownAsync(NodeId node)
    {
        Known([node]);
        await Inject(new FaultAction.Stop(node));
    }

    /// <summary>Starts those of these nodes that are down, with their old addresses and data. They may not have rejoined yet.</summary>
    public Task RestartAsync(params Set<NodeId> nodes) => Inject([.. Known(nodes).Select(node => new FaultAction.Restart(node))]);

    /// <summary>Makes the writes and recoveries of a node's persistent actors fail, as if the database were away.</summary>
    public void FailJournal(NodeId node) => SetJournal(node, new FaultAction.Journal(node, Fails: true));

    /// <summary>Makes a node's journal acknowledge each write later.</summary>
    public void DelayJournal(NodeId node, TimeSpan delay) => SetJournal(node, new FaultAction.Journal(node, delay));

    /// <summary>Crashes a node at the next write of one of its persistent actors, which is never acknowledged.</summary>
    /// <param name="node">The node.</param>
    /// <param name="stored">Whether the journal stores the write first.</param>
    public void ExitAtNextWrite(NodeId node, bool stored = false) => SetJournal(node, new FaultAction.CrashAtWrite(node, stored));

    /// <summary>Ends the faults of all journals.</summary>
    public void HealJournals() => InjectAtOnce(_host.InForce.JournalRepairs());

    /// <summary>Ends all faults, and restarts nodes that are down or get downed, until all are Up in one cluster.</summary>
    /// <exception cref="SpecFailure">That took more than two minutes.</exception>
    /// <exception cref="InvalidOperationException">The scripts form the cluster.</exception>
    public async Task RecoverAsync()
    {
        if (!_spec.FormsCluster)
        {
            throw new InvalidOperationException("RecoverAsync needs SpecOptions.FormsCluster: use HealAsync and RestartAsync, and join.");
        }

        HealJournals();
        await HealAsync();
        await Inject(new FaultAction.SetLinks([]));
        await Patience.AwaitAssert(
            async () =>
            {
                await Inject([.. _spec.Nodes.Where(IsOutForGood).Select(node => new FaultAction.Crash(node.Name))]);
                await RestartAsync(_spec.Names);
                await _spec.AwaitMembersUp(TimeSpan.FromSeconds(5)).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                if (_spec.Nodes.All(node => node.Cluster.SelfMember.Status == MemberStatus.Removed))
                {
                    await ExitAsync(_spec.Names); // All wait to join a cluster that has been downed.
                }

                await _spec.AwaitLinks(TimeSpan.FromSeconds(5));
                await _spec.AwaitMembersUp(TimeSpan.Zero);
                Assert.All(_spec.Names, node => Assert.True(IsUp(node), $"{node} is down."));
            },
            RecoveryLimit);
    }

    /// <summary>An application's settings may keep its actor system running after the cluster has removed it.</summary>
    private bool IsOutForGood(SpecNode node) => node.Cluster.IsTerminated || IsStuckJoining(node);

    /// <summary>
    /// Whether a node was downed while it joined, or has joined through such a node. It never exits by itself, because Akka's resolver
    /// does nothing on a node that is still Joining.
    /// </summary>
    private bool IsStuckJoining(SpecNode node)
    {
        var cluster = node.Cluster;
        var knownToMembers = _spec.Nodes
            .Where(other => other.Cluster.SelfMember.Status == MemberStatus.Up)
            .SelectMany(other => other.Cluster.State.Members);
        return cluster.SelfMember.Status == MemberStatus.Joining
            && !cluster.State.Unreachable.IsEmpty
            && !knownToMembers.Any(member => member.UniqueAddress == cluster.SelfUniqueAddress);
    }

    private Task Inject(params FaultAction[] actions) => _host.Inject(new(actions), CancellationToken.None);

    /// <summary>The journals are in this process, so their faults need no waiting.</summary>
    private void InjectAtOnce(FaultAction[] actions) => Inject(actions).GetAwaiter().GetResult();

    /// <summary>Replaces the earlier fault of that journal.</summary>
    private void SetJournal(NodeId node, FaultAction fault)
    {
        Known([node]);
        InjectAtOnce([.. _host.InForce.JournalRepairs(node), fault]);
    }

    private async Task Cut(Func<Set<Link>, Set<Link>> change)
    {
        await _cutting.WaitAsync();
        try
        {
            await Inject(new FaultAction.Cut(change(_host.InForce.Cuts)));
        }
        finally
        {
            _cutting.Release();
        }
    }

    private Set<Link> Links(NodeId node, NodeId target, Direction direction)
    {
        Known([node, target]);
        return direction switch
        {
            Direction.Send => [new Link(node, target)],
            Direction.Receive => [new Link(target, node)],
            _ => [new Link(node, target), new Link(target, node)],
        };
    }

    private Set<NodeId> Known(Set<NodeId> nodes) => nodes.IsEmpty || !nodes.IsSubsetOf(_spec.Names)
        ? throw new ArgumentException($"A fault needs some of the nodes {_spec.Names}, not {nodes}.")
        : nodes;
}
