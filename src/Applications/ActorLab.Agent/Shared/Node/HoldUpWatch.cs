using Akka.Actor;

namespace ActorLab.Agent;

/// <summary>
/// Notices when the parts of Akka that keep a cluster safe stand still while their process runs: its scheduler, and the actors of the
/// cluster and of remoting. It only reads, so it adds no step to a simulation. For one thread.
/// </summary>
/// <param name="system">The node's actor system.</param>
/// <param name="hasAkkasResolver">Whether the split-brain resolver should be among those actors.</param>
internal sealed class HoldUpWatch(ExtendedActorSystem system, bool hasAkkasResolver)
{
    public const string Resolver = "Akka.Cluster.SBR.SplitBrainResolver";

    /// <summary>Clocks drift, and the scheduler is looked at between two of its ticks.</summary>
    private const double Slack = 0.8;

    /// <summary>A shorter delay is within what two sides of a cut differ by anyway.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(2);

    private static readonly string[] Roots = ["cluster", "endpointManager"];

    private readonly TimeSpan _tickDuration = system.Settings.Config.GetTimeSpan("akka.scheduler.tick-duration");
    private Dictionary<IActorRef, (int Queued, TimeSpan For)> _waiting = [];
    private List<IActorRef> _actors = [];
    private List<(IActorRef Parent, object? Children)> _versions = [];
    private TimeSpan _schedulerLag;
    private TimeSpan _withoutResolver;
    private long _ticks;

    /// <summary>Call it once in every <see cref="AgentEvent.TickEvery"/> that the process has run.</summary>
    /// <returns>What is held up, as a clause; null if nothing is.</returns>
    public string? Look()
    {
        FindActors();
        string?[] troubles = [LookAtScheduler(), LookAtMailboxes(_actors), LookAtResolver(_actors)];
        return Array.Find(troubles, trouble => trouble is not null);
    }

    /// <summary>The tree seldom changes, and walking it at every look would take a twentieth of a simulation's time.</summary>
    private void FindActors()
    {
        if (_versions.Count > 0 && _versions.TrueForAll(known => known.Children == ActorTree.VersionOfChildren(known.Parent)))
        {
            return;
        }

        // Each version is read before its children, so a child that another thread adds meanwhile is found at the next look.
        _versions = [(system.SystemGuardian, ActorTree.VersionOfChildren(system.SystemGuardian))];
        _actors = [.. ActorTree.ChildrenOf(system.SystemGuardian).Where(child => Roots.Contains(child.Path.Name))];
        for (var place = 0; place < _actors.Count; place++)
        {
            _versions.Add((_actors[place], ActorTree.VersionOfChildren(_actors[place])));
            _actors.AddRange(ActorTree.ChildrenOf(_actors[place]));
        }
    }

    private string? LookAtScheduler()
    {
        if (system.Scheduler is not HashedWheelTimerScheduler scheduler)
        {
            return $"the scheduler is a {system.Scheduler.GetType().Name}, not Akka's own";
        }

        var ticks = AkkaInternals.SchedulerTicks.Get<long>(scheduler);
        var lag = _schedulerLag + (Slack * AgentEvent.TickEvery) - ((ticks - _ticks) * _tickDuration);
        _schedulerLag = lag > TimeSpan.Zero ? lag : TimeSpan.Zero;
        _ticks = ticks;
        return _schedulerLag >= Slack * Limit ? "Akka's scheduler was blocked, as it is by a scheduled action that waits" : null;
    }

    private string? LookAtMailboxes(List<IActorRef> actors)
    {
        var before = _waiting;
        _waiting = [];
        foreach (var actor in actors)
        {
            if (ActorTree.QueuedFor(actor) is > 0 and var queued)
            {
                var isStuck = before.TryGetValue(actor, out var last) && queued >= last.Queued;
                _waiting[actor] = (queued, isStuck ? last.For + AgentEvent.TickEvery : TimeSpan.Zero);
            }
        }

        return actors.Find(actor => _waiting.GetValueOrDefault(actor).For >= Limit) is { } stuck
            ? $"Akka's {ActorTree.TypeOf(stuck)?.Split('.')[^1]} handled no message, as happens when its threads are blocked"
            : null;
    }

    private string? LookAtResolver(List<IActorRef> actors)
    {
        var isMissing = hasAkkasResolver && !actors.Exists(actor => ActorTree.TypeOf(actor) == Resolver);
        _withoutResolver = isMissing ? _withoutResolver + AgentEvent.TickEvery : TimeSpan.Zero;
        return _withoutResolver >= Limit ? "the split-brain resolver was not running" : null;
    }
}
