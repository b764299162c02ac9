using Akka.Actor;
using Akka.Actor.Internal;
using Akka.Cluster;
using Akka.Event;
using Akka.Remote;

#if CLUSTER
namespace ActorLab.Cluster.Inspection;
#else
namespace ActorLab.Agent;
#endif

/// <summary>
/// Numbers and keeps a node's latest events, so that a state between two snapshots is not missed. Each source that can flood has a queue
/// of its own. Safe for any thread.
/// </summary>
public sealed class NodeHistory(ExtendedActorSystem system, Func<Akka.Actor.Address, string> nameOf)
{
    private const int MaxEvents = 300;
    private const int MaxEntitySteps = 10_000;
    private const int MaxToldSteps = 8;
    private const int MaxRecovering = 100;
    private const int MaxLineLength = 2_000;
    private const long RecoveryNoticedWithinMicros = 2_000_000;

    private readonly Lock _gate = new();
    private readonly Queue<NodeEvent> _ofCluster = new();
    private readonly Queue<NodeEvent> _ofActors = new();
    private readonly Queue<Numbered<LogEvent>> _log = new();
    private readonly Queue<EntityStep> _steps = new();
    private readonly Queue<Numbered<EntityStep>> _latestSteps = new();
    private readonly Queue<Recovering> _recovering = new();

    /// <summary>It starts at the time, so a cursor from an earlier incarnation lies before all events of this one.</summary>
    private long _number = Reported.Now;
    private bool _hasEnded;

    public static Type[] Channels =>
    [
        typeof(ClusterEvent.IClusterDomainEvent), typeof(ActorStarted), typeof(ActorStopped), typeof(ActorRestarted),
        typeof(Info), typeof(Warning), typeof(Error), typeof(QuarantinedEvent),
    ];

    public long Restarts { get; private set; }

    private string Node => field ??= nameOf(system.Provider.DefaultAddress);

    public void Hear(object message)
    {
        lock (_gate)
        {
            if (message is LogEvent line)
            {
                HearLine(line);
            }
            else if (message is IActorTelemetryEvent change)
            {
                HearActor(change);
            }
            else if (!_hasEnded) // a node that shuts down tells its own subscribers that all members are removed
            {
                HearCluster(message);
            }
        }
    }

    public NodeNews Since(long cursor)
    {
        List<NodeEvent> events;
        List<Numbered<LogEvent>> lines;
        NodeNews news;
        lock (_gate)
        {
            NoticeRecoveries();
            if (cursor >= _number)
            {
                return new NodeNews(_number, [], []);
            }

            events = [.. _ofCluster.Concat(_ofActors).Where(known => known.Number > cursor)];
            lines = [.. _log.Where(line => line.Number > cursor)];
            news = new NodeNews(_number, [], [.. _latestSteps.Where(step => step.Number > cursor).Select(step => step.Item)]);
        }

        events.AddRange(lines.Select(EventOf));
        events.Sort((a, b) => a.Number.CompareTo(b.Number));
        return news with { Events = [.. events] };
    }

    public EntityStep[] StepsOf(string region, string entity)
    {
        lock (_gate)
        {
            NoticeRecoveries();
            return [.. _steps.Where(step => step.Entity == entity && step.Region == region).TakeLast(MaxEvents)];
        }
    }

    /// <summary>When this node learned that an incarnation was removed.</summary>
    public long? RemovalOf(long uid)
    {
        lock (_gate)
        {
            return _ofCluster.FirstOrDefault(known => known.Uid == uid && known.Detail == "Removed")?.At;
        }
    }

    /// <summary>A wrong template must not fail the thread that reads the line.</summary>
    public static string TextOf(LogEvent line)
    {
        try
        {
            return $"{line.Message}";
        }
        catch (Exception e)
        {
            return $"A line of {line.LogSource} cannot be formatted: {e.Message}";
        }
    }

    private static NodeEvent EventOf(Numbered<LogEvent> line)
    {
        var level = line.Item switch { Error => "error", Warning => "warn", _ => "info" };
        var text = TextOf(line.Item);
        return new NodeEvent(line.Number, line.At, NodeEvent.Log, level, text[..Math.Min(text.Length, MaxLineLength)]);
    }

    /// <summary>Adds an item, and drops the oldest if the queue is then too long.</summary>
    public static void Keep<T>(Queue<T> queue, T item, int max = MaxEvents)
    {
        queue.Enqueue(item);
        if (queue.Count > max)
        {
            queue.Dequeue();
        }
    }

    private NodeEvent Next(string kind, string subject, string detail = "") => new(++_number, Reported.Now, kind, subject, detail);

    /// <summary>The application's own lines are left out, and so are those about dead letters, which quote its messages.</summary>
    private void HearLine(LogEvent line)
    {
        var source = line.LogClass?.Namespace ?? "";
        if (line is Warning && source == "Akka.Cluster.SBR")
        {
            // A decision must outlast the lines that follow it. The resolver is the actor that is running on this thread.
            var resolver = new ResolverReader(system, nameOf).Read(Inspected.Instance.Peek(InternalCurrentActorCellKeeper.Current));
            Keep(_ofCluster, EventOf(new(++_number, Reported.Now, line)) with { Resolver = resolver });
        }
        else if (source.StartsWith("Akka.", StringComparison.Ordinal) && !typeof(IActorRef).IsAssignableFrom(line.LogClass))
        {
            Keep(_log, new(++_number, Reported.Now, line));
        }
    }

    private void HearCluster(object message)
    {
        switch (message)
        {
            case ClusterEvent.IMemberEvent { Member: var member }:
                KeepAbout(member.Address, member.UniqueAddress.Uid, NodeEvent.Member, member.Status.ToString());
                break;
            case ClusterEvent.ReachabilityEvent { Member: var member }:
                var reachability = message is ClusterEvent.ReachableMember ? "reachable" : "unreachable";
                KeepAbout(member.Address, member.UniqueAddress.Uid, NodeEvent.Reachability, reachability);
                break;
            case ClusterEvent.LeaderChanged { Leader: { } leader }:
                KeepAbout(leader, null, NodeEvent.Leader);
                break;
            case QuarantinedEvent quarantine:
                KeepAbout(quarantine.Address, quarantine.Uid, NodeEvent.Quarantine);
                break;
            case ClusterEvent.ClusterShuttingDown:
                _hasEnded = true;
                Keep(_ofCluster, Next(NodeEvent.Ended, ""));
                break;
            default:
                break; // a snapshot shows the rest
        }
    }

    private void KeepAbout(Akka.Actor.Address address, long? uid, string kind, string detail = "") =>
        Keep(_ofCluster, Next(kind, nameOf(address), detail) with { Address = address.ToString(), Uid = uid });

    private void HearActor(IActorTelemetryEvent change)
    {
        var actor = change.Subject;
        var kind = change switch { ActorStarted => "started", ActorStopped => "stopped", _ => "restarted" };
        if (change is ActorRestarted restart)
        {
            Restarts++;
            Keep(_ofActors, Next(NodeEvent.Restart, actor.Path.ToStringWithoutAddress(), restart.Reason?.GetType().Name ?? "failure"));
        }

        var parentType = ActorTree.TypeOf((actor as IInternalActorRef)?.Parent);
        if (parentType == ActorTree.Shard && !ActorTree.ShardHelpers.Contains(actor.Path.Name))
        {
            KeepStep(actor, kind, change is ActorStopped ? ActorTree.LastEventOf(actor) : null);
            if (change is not ActorStopped && ActorTree.IsRecovering(actor) == true)
            {
                Keep(_recovering, new Recovering(actor, Reported.Now), MaxRecovering);
            }
        }
        else if (parentType == ActorTree.SingletonManager && ActorTree.IsSingleton(actor) && change is not ActorRestarted)
        {
            var role = ActorTree.RoleOf(((IInternalActorRef)actor).Parent);
            Keep(_ofCluster, Next(NodeEvent.Singleton, actor.Path.Parent.ToStringWithoutAddress(), kind) with { Role = role });
        }
        else if (change is ActorStarted && ActorTree.TypeOf(actor) == ActorTree.Shard)
        {
            Keep(_ofActors, Next(NodeEvent.Shard, ActorTree.NameOf(actor.Path.Parent), ActorTree.NameOf(actor.Path)));
        }
    }

    private void KeepStep(IActorRef entity, string kind, long? lastEvent)
    {
        var shard = entity.Path.Parent;
        var step = new EntityStep(
            Reported.Now, Node, ActorTree.NameOf(shard.Parent), ActorTree.NameOf(shard), ActorTree.NameOf(entity.Path), kind)
        {
            LastEvent = lastEvent,
        };
        Keep(_steps, step, MaxEntitySteps);
        Keep(_latestSteps, new(++_number, step.At, step), MaxToldSteps);
    }

    /// <summary>A recovery that ended while nobody watched is left out, because its time is unknown.</summary>
    private void NoticeRecoveries()
    {
        for (var left = _recovering.Count; left > 0; left--)
        {
            var (entity, seenAt) = _recovering.Dequeue();
            var isRecovering = ActorTree.IsRecovering(entity);
            if (isRecovering == true)
            {
                _recovering.Enqueue(new Recovering(entity, Reported.Now));
            }
            else if (isRecovering == false && Reported.Now - seenAt < RecoveryNoticedWithinMicros)
            {
                KeepStep(entity, "recovered", ActorTree.LastEventOf(entity));
            }
        }
    }

    private sealed record Numbered<T>(long Number, long At, T Item);

    private sealed record Recovering(IActorRef Entity, long SeenAt);
}
