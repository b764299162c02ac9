using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;
using Akka.Actor;

namespace ActorLab.BrowserCluster;

/// <summary>A node, from the start of its process to its end.</summary>
public sealed class RunningNode(EventLoop loop, NodeProcess process)
{
    /// <summary>Ends the slices of the present starvation when it is replaced; null if the node is not starved.</summary>
    private object? _starvation;

    public NodeProcess Process => process;

    public string Name => process.Name;

    /// <summary>Null until its program has created it.</summary>
    public ExtendedActorSystem? System { get; private set; }

    /// <inheritdoc cref="System"/>
    public AkkaView? View { get; private set; }

    /// <summary>Null unless its actor system has a cluster.</summary>
    public Akka.Cluster.Cluster? Membership { get; private set; }

    /// <summary>Whether it is not meant to be a member of a cluster, as far as that is known.</summary>
    public bool IsStandalone { get; set; }

    /// <summary>For a further actor system of a program, the node whose process it lives in; otherwise null.</summary>
    public RunningNode? Host { get; init; }

    /// <summary>What its program does when it is asked to stop; null for Akka's coordinated shutdown.</summary>
    public Action? Stop { get; set; }

    /// <summary>Whether a load balancer would send it requests.</summary>
    public bool IsUp => Life == NodeState.Running
        && (IsStandalone || Membership?.SelfMember.Status is Akka.Cluster.MemberStatus.Up or Akka.Cluster.MemberStatus.WeaklyUp);

    public bool IsStarved => _starvation is not null && !process.IsDead;

    public bool IsDisturbed => process.Held is not null || _starvation is not null;

    public NodeState Life => process switch
    {
        { IsDead: true } => NodeState.Down,
        { Held: not null } when _starvation is null => NodeState.Paused,
        _ => View is null && !IsStandalone ? NodeState.Starting : NodeState.Running,
    };

    /// <summary>Lets the inspector and the judges watch an actor system that has just started. Its process must call this.</summary>
    /// <param name="system">It takes the place of any earlier one.</param>
    /// <param name="judges">They hear its events through <see cref="AgentEvent.Sink"/>.</param>
    /// <param name="nodes">How many nodes the cluster is meant to have.</param>
    public void Attach(ExtendedActorSystem system, NodeJudges judges, int nodes)
    {
        System = system;
        IsStandalone = !system.Settings.HasCluster;
        Membership = IsStandalone ? null : Akka.Cluster.Cluster.Get(system);
        View = new AkkaView(system, process.Network.NameOf, IsStandalone ? HistorySource.None : HistorySource.EventStream);
        if (Membership is { } cluster)
        {
            EventTap.On(system, message => JudgedEvents.Tell(message, process.Network.NameOf), JudgedEvents.Channels);
            JudgedEvents.TellOfShutdown(system);
            Tick(cluster);
            judges.Hear(Name, JudgedEvents.SettingsOf(cluster, nodes));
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
    private void Tick(Akka.Cluster.Cluster cluster)
    {
        if (cluster == Membership)
        {
            AgentEvent.Tell(AgentEventKind.Tick, $"{cluster.SelfUniqueAddress.Uid}");
            loop.After(AgentEvent.TickEvery, process, () => Tick(cluster));
        }
    }
}
