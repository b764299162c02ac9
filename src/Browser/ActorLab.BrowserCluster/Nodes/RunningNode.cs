using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Bank;
using ActorLab.Core;
using ActorLab.Lab;
using Akka.Actor;
using Akka.Configuration;

namespace ActorLab.BrowserCluster;

/// <summary>A node of the bank, from the start of its process to its end.</summary>
internal sealed class RunningNode(EventLoop loop, NodeProcess process, Application application, OwnLog? log)
{
    /// <summary>Ends the slices of the present starvation when it is replaced; null if the node is not starved.</summary>
    private object? _starvation;

    public NodeProcess Process => process;

    public string Name => process.Name;

    /// <summary>Null until its actor system exists.</summary>
    public AkkaView? View { get; private set; }

    /// <inheritdoc cref="View"/>
    public Akka.Cluster.Cluster? Membership { get; private set; }

    /// <summary>Null until its actors have started.</summary>
    public object? Branch { get; private set; }

    /// <summary>Null outside lessons, and until its actors have started.</summary>
    public NodeReplica? Replica { get; private set; }

    /// <summary>Why it could not start; null if it could.</summary>
    public string? Failure { get; private set; }

    public bool IsStarved => _starvation is not null && !process.IsDead;

    public bool IsDisturbed => process.Held is not null || _starvation is not null;

    public NodeState Life => process switch
    {
        { IsDead: true } => NodeState.Down,
        { Held: not null } when _starvation is null => NodeState.Paused,
        _ => View is null ? NodeState.Starting : NodeState.Running,
    };

    /// <summary>The node's program. Its process must call this, and end when the task does.</summary>
    public async Task Run(Config config, NodeJudges judges, ClusterSetup setup)
    {
        try
        {
            var system = (ExtendedActorSystem)ActorSystem.Create(BankSettings.SystemName, config);
            Membership = Akka.Cluster.Cluster.Get(system);
            View = new AkkaView(system, NodeAddresses.NameOf);
            EventTap.On(system, message => JudgedEvents.Tell(message, NodeAddresses.NameOf), JudgedEvents.Channels);
            JudgedEvents.TellOfShutdown(system);
            log?.Watch(system, Name);
            Tick();
            judges.Hear(Name, JudgedEvents.SettingsOf(Membership, setup.Nodes));
            if (setup.HasBank)
            {
                Branch = await application.Open(system).ConfigureAwait(false);
            }

            if (setup.Lesson is not null)
            {
                Replica = new NodeReplica(loop, process, system, setup.HasBank);
            }

            await system.WhenTerminated.ConfigureAwait(false);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            Failure = error.GetBaseException().Message;
        }
    }

    public void Pause()
    {
        _starvation = null;
        process.Held ??= [];
    }

    public void Resume()
    {
        _starvation = null;
        loop.Resume(process);
    }

    public void Starve(double share)
    {
        var starvation = new object();
        _starvation = starvation;
        BeginSlice(0);

        void BeginSlice(long number)
        {
            var (stands, runs) = AkkaSyntax.StarvedSlice(number, share);
            process.Held ??= [];
            WhileStarved(stands, () => loop.Resume(process));
            WhileStarved(stands + runs, () => BeginSlice(number + 1));
        }

        void WhileStarved(TimeSpan delay, Action act) => loop.After(delay, loop.Driver, () =>
        {
            if (_starvation == starvation && !process.IsDead)
            {
                act();
            }
        });
    }

    /// <summary>The judges take a gap between two ticks for a pause.</summary>
    private void Tick()
    {
        AgentEvent.Tell(AgentEventKind.Tick, $"{Membership!.SelfUniqueAddress.Uid}");
        loop.After(AgentEvent.TickEvery, process, Tick);
    }
}
