using System.Collections.Concurrent;
using ActorLab.Cluster.Inspection;
using ActorLab.Core;
using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Hosting;

namespace ActorLab.Testing;

/// <summary>
/// A base class for specs in the style of Akka's <c>MultiNodeSpec</c>. Every node runs the same script, in which <see cref="RunOnAsync"/>
/// gives work to some nodes and <see cref="EnterBarrierAsync"/> keeps all in step. The nodes are those of a <see cref="LabSpec"/>.
/// </summary>
/// <param name="options">The nodes, and the algorithm or the actors that they run.</param>
/// <param name="output">Gets the logs of all nodes.</param>
public abstract partial class MultiNodeLabSpec(SpecOptions options, ITestOutputHelper output)
{
    private const int MaxUndecidedRuns = 3;

    /// <summary>A script that fails breaks the barriers at once, so only one that hangs makes the others wait this long.</summary>
    private static readonly TimeSpan BarrierLimit = TimeSpan.FromMinutes(5);

    private readonly AsyncLocal<Script?> _script = new();
    private readonly ConcurrentDictionary<SpecNode, Script> _scripts = [];

    /// <summary>The node that runs this copy of the script.</summary>
    protected NodeId Myself => Current.Node.Name;

    /// <summary>The names of all nodes, whether they are up or not.</summary>
    protected Set<NodeId> Nodes => Current.Spec.Names;

    /// <summary>This node's actor system. After a restart it is a new one.</summary>
    protected ActorSystem Sys => Current.Node.System;

    /// <summary>This node's view of the cluster.</summary>
    protected AkkaCluster Cluster => Current.Node.Cluster;

    /// <summary>The actors that the application has registered on this node.</summary>
    protected ActorRegistry ActorRegistry => Current.Node.ActorRegistry;

    /// <summary>The application's services on this node. After a restart they are new ones.</summary>
    /// <exception cref="InvalidOperationException">The spec starts no application.</exception>
    protected IServiceProvider ServiceProvider => Current.Node.ServiceProvider;

    /// <summary>Injects faults. The script of any node may use it.</summary>
    protected LabConductor TestConductor => Current.Conductor;

    /// <summary>A script may hand a function to an actor, which then runs it as a part of the script of the actor's node.</summary>
    private Script Current => _script.Value
        ?? _scripts.Values.FirstOrDefault(script => script.Node.Owns(InternalCurrentActorCellKeeper.Current?.System))
        ?? throw new InvalidOperationException($"No node runs this code: put it into the script of {nameof(RunOnAllNodesAsync)}.");

    /// <summary>Starts a cluster, runs the script on all its nodes concurrently, and stops the cluster.</summary>
    /// <exception cref="SpecFailure">A script failed. The message names the node.</exception>
    protected async Task RunOnAllNodesAsync(Func<Task> script)
    {
        await using var spec = await LabSpec.Start(output, options with { IsScripted = true });
        using var roles = new RoleWatch(spec, options.Subject);
        await using var faults = new SpecFaults(spec, exitsWithSystem: options.IsPlain);
        var conductor = new LabConductor(spec, faults);
        await spec.RunOn(spec.Names, node =>
        {
            _script.Value = _scripts[node] = new Script(spec, node, conductor, roles);
            return options.ImplicitSender ? new ImplicitSender(node).Run(script) : script();
        });
    }

    /// <summary>
    /// Like <see cref="RunOnAllNodesAsync"/>, but if <see cref="AssertPropertiesAsync"/> only lacks evidence, it starts again on a new
    /// cluster, for three runs at most. Correct code may give none, as when an election aborts the only transaction.
    /// </summary>
    /// <exception cref="SpecFailure">A script failed in any other way, or no run had evidence.</exception>
    protected async Task RunUntilDecidedAsync(Func<Task> script)
    {
        for (var run = 1; ; run++)
        {
            try
            {
                await RunOnAllNodesAsync(script);
                return;
            }
            catch (SpecFailure failure) when (failure.Kind == FailureKind.NoEvidence && run < MaxUndecidedRuns)
            {
                output.WriteLine($"Run {run} was undecided, so the spec starts again. {failure.InnerException?.Message}");
            }
        }
    }

    /// <summary>Runs the code if this node is one of these. The other nodes go on at once.</summary>
    protected void RunOn(Action thunk, params Set<NodeId> nodes)
    {
        if (IsNode(nodes))
        {
            thunk();
        }
    }

    /// <inheritdoc cref="RunOn"/>
    protected Task RunOnAsync(Func<Task> thunk, params Set<NodeId> nodes) => IsNode(nodes) ? thunk() : Task.CompletedTask;

    /// <summary>Whether this node is one of these.</summary>
    /// <exception cref="ArgumentException">There is no node, or a misspelt one, whose code would pass without running.</exception>
    protected bool IsNode(params Set<NodeId> nodes) => nodes.IsEmpty || !nodes.IsSubsetOf(Nodes)
        ? throw new ArgumentException($"RunOn needs some of the nodes {Nodes}, not {nodes}.")
        : nodes.Contains(Myself);

    /// <summary>Waits until the scripts of all nodes are here, also those of nodes that are down. A name may be used again.</summary>
    /// <exception cref="SpecFailure">Another script failed, or ended without entering the barrier.</exception>
    protected async Task EnterBarrierAsync(string name)
    {
        var times = Current.Barriers.AddOrUpdate(name, 1, (_, before) => before + 1);
        await Current.Node.Barrier(times == 1 ? name : $"{name} (time {times})", BarrierLimit);

        // The last script to arrive resumes like the others, and so gets a new implicit sender if its node was restarted meanwhile.
        await Task.Yield();
    }

    /// <summary>The root of a node's actor paths, as in <c>Node(n2) / "user" / "echo"</c>.</summary>
    protected ActorPath Node(NodeId name) => new RootActorPath(GetAddress(name));

    /// <summary>
    /// An actor that hands commands to one of the algorithm's roles on this node. The sender gets the role's reply, or
    /// <see cref="Akka.Done"/> for an empty one, or a <see cref="Status.Failure"/> if the operation is refused or its outcome is unknown.
    /// </summary>
    /// <param name="name">The role's name, such as <c>client</c>.</param>
    /// <param name="timeout">How long an operation may take; 15 seconds by default.</param>
    protected IActorRef Role(string name, TimeSpan? timeout = null) =>
        Sys.ActorOf(RoleProxy.For(Current.Node, name, options.Subject?.Form, timeout ?? Patience.Usual));

    /// <summary>
    /// A barrier that opens when one of these nodes leads the algorithm in its highest term. Every script gets the same answer.
    /// </summary>
    /// <param name="among">The candidates; all nodes if there are none. The followers are the other candidates.</param>
    protected async Task<(NodeId Leader, Set<NodeId> Followers)> AwaitLeaderAsync(params Set<NodeId> among)
    {
        var candidates = among.IsEmpty ? Nodes : among;
        var barrier = $"leader #{++Current.Elections}";
        await EnterBarrierAsync(barrier);
        var leader = await Current.Roles.LeaderAt(barrier, candidates);
        return (leader, candidates.Remove(leader));
    }

    /// <summary>
    /// Asserts that no turn so far, on any node, has broken a property of the algorithm. It waits until the run has evidence for each of
    /// the named properties, or for one property if none is named.
    /// </summary>
    /// <exception cref="SpecFailure">A property is broken or unknown, or the evidence did not come within 15 seconds.</exception>
    protected Task AssertPropertiesAsync(params string[] names) => Current.Roles.AssertProperties(names);

    /// <summary>Asserts that no sharded entity or singleton is alive on two running nodes. A hand-over gets 15 seconds to end.</summary>
    /// <param name="allowNone">Whether it passes while no entity or singleton is alive at all.</param>
    /// <exception cref="SpecFailure">One stays alive on several nodes, or there is none to check.</exception>
    protected Task AssertOneInstanceAsync(bool allowNone = false) => AwaitAssertAsync(() =>
    {
        var homes = (from node in Current.Spec.Nodes
                     from actor in ActorTree.All((ExtendedActorSystem)node.System)
                     let name = ActorTree.UniqueName(actor)
                     where name is not null
                     group node.Name by (Name: name, Role: ActorTree.RoleOf(((IInternalActorRef)actor).Parent))).ToList();
        if (homes.Find(nodes => nodes.Distinct().Count() > 1) is { } twice)
        {
            throw new SpecFailure($"One Instance is broken. The {twice.Key.Name} is alive on {string.Join(" and ", twice)}.");
        }

        if (homes.Count == 0 && !allowNone)
        {
            throw new SpecFailure("There is no evidence for One Instance. No sharded entity or singleton is alive.");
        }
    });

    private sealed record Script(LabSpec Spec, SpecNode Node, LabConductor Conductor, RoleWatch Roles)
    {
        public int Elections { get; set; }

        /// <summary>How often this script has entered each barrier.</summary>
        public ConcurrentDictionary<string, int> Barriers { get; } = [];
    }
}
