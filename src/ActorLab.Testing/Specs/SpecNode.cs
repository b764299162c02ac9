using ActorLab.Cluster;
using ActorLab.Core;
using Akka.Actor;
using Akka.Hosting;
using Akka.TestKit;

namespace ActorLab.Testing;

/// <summary>One node of a spec: a separate actor system with the same host as a node process.</summary>
public sealed class SpecNode
{
    private static readonly TimeSpan StartLimit = TimeSpan.FromMinutes(1);

    private readonly LabSpec _spec;
    private Boot? _boot;

    internal SpecNode(LabSpec spec, NodeId name)
    {
        _spec = spec;
        Name = name;
    }

    public NodeId Name { get; }

    public bool IsUp => _boot is not null;

    /// <summary>The node's remoting address, which stays the same across restarts.</summary>
    public AkkaAddress Address { get; internal set; } = AkkaAddress.AllSystems;

    public ActorSystem System => Present.System;

    public AkkaCluster Cluster => AkkaCluster.Get(System);

    /// <summary>The host of the node's roles, with their states, links, trace and operations.</summary>
    /// <exception cref="InvalidOperationException">The node is down or still starting.</exception>
    public LabNode Lab => Present.Lab ?? throw new InvalidOperationException($"{Name} is starting.");

    /// <summary>This node's part of the scenario that the spec runs.</summary>
    public HostedScenario Hosted => Lab.Scenarios.Single();

    /// <summary>Akka's test kit on this node, for probes. It has no implicit sender.</summary>
    public TestKitBase Kit => Present.Kit;

    /// <summary>The actors that the application has registered on this node.</summary>
    public ActorRegistry ActorRegistry => ActorRegistry.For(System);

    /// <summary>The application's services on this node. After a restart they are new ones.</summary>
    /// <exception cref="InvalidOperationException">The node is down, or the spec starts no application.</exception>
    public IServiceProvider ServiceProvider => Present.Application?.Services
        ?? throw new InvalidOperationException("Only a spec with SpecOptions.ConfigureAkka or ConfigureHost has services.");

    internal Barriers? Barriers { get; set; }

    internal IActorRef? TestActorIfUp => _boot?.Kit.TestActor;

    /// <summary>Completes when the node's application and actors have started.</summary>
    internal Task Started { get; private set; } = Task.CompletedTask;

    /// <summary>Completes when the process of a real node would exit.</summary>
    internal Task Ended => Present.Application?.Stopped ?? System.WhenTerminated;

    /// <summary>Empty while the node is down or starting.</summary>
    internal IEnumerable<HostedRole> Roles => _boot?.Lab?.Roles ?? [];

    /// <summary>A sentence for each role that has halted, or has failed and booted again, since the node started.</summary>
    internal IEnumerable<string> RoleFailures => _boot?.Lab is not { } lab ? [] :
        from role in lab.Roles
        where role.Trouble is not null || role.Incarnation > lab.Incarnation
        select role.Trouble ?? $"{role.Address} has failed and booted again: the log says why.";

    private Boot Present => _boot ?? throw new InvalidOperationException($"{Name} is down: restart it first.");

    /// <summary>
    /// Waits until all nodes of the current <see cref="LabSpec.Run"/> have arrived at the barrier with this name. The default limit is
    /// <see cref="Patience.Usual"/>.
    /// </summary>
    /// <exception cref="SpecFailure">A node did not arrive. The message says which.</exception>
    /// <exception cref="InvalidOperationException">It was called outside a script.</exception>
    public Task Barrier(string name, TimeSpan? limit = null)
    {
        var barriers = Barriers ?? throw new InvalidOperationException("Nodes meet at barriers only in a script of Run or RunOn.");
        _spec.Say(Name, $"is at the barrier '{name}'");
        return barriers.Meet(Name, name, limit ?? Patience.Usual);
    }

    /// <summary>Submits a user's operation to a role on this node, and waits for the outcome.</summary>
    /// <param name="role">The role's name, such as <c>client</c>.</param>
    /// <param name="build">Builds the message, given the operation number that the role must report.</param>
    /// <param name="limit">The time limit that the role was given. The wait ends a little after it.</param>
    /// <returns>The outcome. If the node is down, the operation fails at once.</returns>
    public Task<OperationResult> Submit(string role, Func<long, object> build, TimeSpan limit) =>
        _boot?.Lab is not null
            ? Hosted.Operations.SubmitAsync(role, build, limit)
            : Task.FromResult(new OperationResult(Outcome.Failed, null, $"{Name} is down."));

    public override string ToString() => Name.ToString();

    internal bool Owns(ActorSystem? system) => _boot is { } boot && boot.System == system;

    internal void Begin(Boot boot) => _boot = boot;

    internal async Task Host(NodeSetup setup, Func<ActorSystem, Task>? actors)
    {
        var boot = Present;
        var lab = await LabNode.Start(boot.System, setup with { NextIncarnation = boot.Folder.NextIncarnation });
        _boot = boot with { Lab = lab };
        await lab.Settled.WaitAsync(Patience.Usual);
        if (boot.Application is not null)
        {
            Started = StartApplication(boot.Application);
        }
        else if (actors is not null)
        {
            await actors(boot.System).WaitAsync(Patience.Usual);
        }

        async Task StartApplication(SpecApplication application)
        {
            await application.Start();
            await (actors?.Invoke(boot.System) ?? Task.CompletedTask);
        }
    }

    internal async Task AwaitStarted()
    {
        await Started.WaitAsync(StartLimit).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        await (Started.IsCompleted ? Started : throw new SpecFailure($"The application on {Name} did not start within a minute."));
    }

    /// <summary>Stops the application, or runs the coordinated shutdown.</summary>
    internal Task Leave() =>
        Present.Application?.Stop() ?? CoordinatedShutdown.Get(System).Run(CoordinatedShutdown.ClrExitReason.Instance);

    internal Boot End()
    {
        var ended = Present;
        _boot = null;
        return ended;
    }

    /// <summary>What a node has from its start to its crash.</summary>
    internal sealed record Boot(ActorSystem System, NodeFolder Folder, TestKitBase Kit)
    {
        public LabNode? Lab { get; init; }

        public SpecApplication? Application { get; init; }
    }
}
