using ActorLab.Core;
using Akka.Cluster;
using Direction = Akka.Remote.Transport.ThrottleTransportAdapter.Direction;

namespace ActorLab.Testing;

/// <summary>Injects faults into a <see cref="MultiNodeLabSpec"/>. A task completes when its fault is in force on all nodes.</summary>
public sealed class LabConductor
{
    /// <summary>Enough for a split-brain resolver with Akka's default times.</summary>
    private static readonly TimeSpan RecoveryLimit = TimeSpan.FromMinutes(2);

    private readonly LabSpec _spec;
    private readonly SpecLives _lives;

    internal LabConductor(LabSpec spec, SpecLives lives)
    {
        _spec = spec;
        _lives = lives;
    }

    /// <summary>Whether a node is running. One with plain actors also exits when its actor system ends.</summary>
    public bool IsUp(NodeId node) => _spec[node].IsUp;

    /// <summary>Drops all packets that a node sends to a target, receives from it, or both. Other links stay as they are.</summary>
    public Task BlackholeAsync(NodeId node, NodeId target, Direction direction = Direction.Both) =>
        _lives.InTurn(() => _spec.Partition(_spec.Cuts.Union(Links(node, target, direction))));

    /// <summary>Lets those packets through again.</summary>
    public Task PassThroughAsync(NodeId node, NodeId target, Direction direction = Direction.Both) =>
        _lives.InTurn(() => _spec.Partition(_spec.Cuts.Except(Links(node, target, direction))));

    /// <summary>Separates these nodes from the rest. They still reach each other. It replaces all earlier partitions.</summary>
    public Task IsolateAsync(params Set<NodeId> nodes) => _lives.InTurn(() => _spec.Split(Known(nodes), _spec.Names.Except(nodes)));

    /// <summary>Ends all partitions.</summary>
    public Task HealAsync() => _lives.InTurn(_spec.Heal);

    /// <summary>Replaces the rules that drop, delay or repeat the messages of an algorithm's roles.</summary>
    public Task SetLinkRulesAsync(params Seq<LinkRule> rules) => _spec.Setup.Scenario.Placements.IsEmpty
        ? throw new InvalidOperationException("Link rules act only on the messages of an algorithm's roles, and this spec has none.")
        : _lives.InTurn(() => _spec.Obey(rules));

    /// <summary>
    /// Crashes those of these nodes that are up, without leaving the cluster. Their scripts go on. Use it for both <c>Exit</c> and
    /// <c>Shutdown</c> of Akka's conductor.
    /// </summary>
    public Task ExitAsync(params Set<NodeId> nodes) => _lives.Exit(Known(nodes));

    /// <summary>
    /// Makes a node leave gracefully, as SIGTERM does: it hands over its singletons and shards, and then ends. Akka's
    /// <c>TestConductor.Shutdown</c> does not leave, and is like <see cref="ExitAsync"/>.
    /// </summary>
    public async Task ShutdownAsync(NodeId node)
    {
        Known([node]);
        await _lives.InTurn(() => IsUp(node) ? _spec[node].Leave() : Task.CompletedTask);
        await ExitAsync(node);
    }

    /// <summary>Starts those of these nodes that are down, with their old addresses and data. They may not have rejoined yet.</summary>
    public Task RestartAsync(params Set<NodeId> nodes) => _lives.Start(Known(nodes));

    /// <summary>Makes the writes and recoveries of a node's persistent actors fail, as if the database were away.</summary>
    public void FailJournal(NodeId node) => Strike(node, "fails", new JournalTrouble { Fails = true });

    /// <summary>Makes a node's journal acknowledge each write later.</summary>
    public void DelayJournal(NodeId node, TimeSpan delay) => Strike(node, $"is late by {delay}", new JournalTrouble { Delay = delay });

    /// <summary>Crashes a node at the next write of one of its persistent actors, which is never acknowledged.</summary>
    /// <param name="node">The node.</param>
    /// <param name="stored">Whether the journal stores the write first.</param>
    public void ExitAtNextWrite(NodeId node, bool stored = false) =>
        Strike(node, "ends its node at the next write", new JournalTrouble { Exit = _lives.Exit, Stores = stored });

    /// <summary>Ends the faults of all journals.</summary>
    public void HealJournals() => _spec.Stores?.Troubles.Clear();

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
        await _lives.InTurn(() => _spec.Obey());
        await Patience.AwaitAssert(
            async () =>
            {
                await _lives.Exit(_spec.Nodes.Where(IsOutForGood).Select(node => node.Name).ToSet());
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

    private void Strike(NodeId node, string what, JournalTrouble trouble)
    {
        var stores = _spec.Stores
            ?? throw new InvalidOperationException("Only a spec with plain actors has a journal that can fail.");
        Known([node]);
        _spec.Say($"the journal of {node} {what}");
        stores.Troubles[node] = trouble;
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
