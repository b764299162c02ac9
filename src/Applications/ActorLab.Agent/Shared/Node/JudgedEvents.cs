using Akka.Actor;
using Akka.Cluster;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>What the judges of members and of single instances must hear from a node, on any host.</summary>
public static class JudgedEvents
{
    public static Type[] Channels => [typeof(ActorStarted), typeof(ActorStopped), typeof(LogEvent), typeof(ClusterEvent.IMemberEvent)];

    public static bool HasAkkasResolver(Akka.Cluster.Cluster cluster) =>
        cluster.Settings.DowningProviderType == typeof(Akka.Cluster.SBR.SplitBrainResolverProvider);

    public static ClusterSettingsReport SettingsOf(Akka.Cluster.Cluster cluster, int nodes) =>
        new ClusterSettingsCheck(cluster.System.Settings.Config, nodes).Report(HasAkkasResolver(cluster), PatienceOf(cluster));

    /// <summary>How long a cut must last before this cluster gives up on a node, by its own settings.</summary>
    public static TimeSpan PatienceOf(Akka.Cluster.Cluster cluster)
    {
        var settings = cluster.System.Settings.Config.GetConfig("akka.cluster");
        var decides = cluster.Settings.DowningProviderType?.Name == nameof(AutoDowning)
            ? "auto-down-unreachable-after"
            : "split-brain-resolver.stable-after";
        return settings.GetTimeSpan("failure-detector.acceptable-heartbeat-pause") + (2 * cluster.Settings.HeartbeatInterval)
            + settings.GetTimeSpan(decides, TimeSpan.Zero);
    }

    public static void TellOfShutdown(ActorSystem system)
    {
        var shutdown = CoordinatedShutdown.Get(system);
        shutdown.AddTask(CoordinatedShutdown.PhaseBeforeServiceUnbind, "actorlab", () =>
        {
            AgentEvent.Tell(AgentEventKind.Ending, shutdown.ShutdownReason?.GetType().Name ?? "");
            return Task.FromResult(Akka.Done.Instance);
        });
    }

    /// <summary>Takes a message of one of the <see cref="Channels"/>.</summary>
    public static void Tell(object message, Func<Address, string> nameOf)
    {
        switch (message)
        {
            case ActorStarted started:
                TellIfUnique(AgentEventKind.Started, started.Subject);
                ShardSamples.TellIfRegion(started.Subject);
                break;
            case ActorStopped stopped:
                TellIfUnique(AgentEventKind.Stopped, stopped.Subject);
                break;
            case ClusterEvent.IMemberEvent { Member: var member }:
                AgentEvent.Tell(AgentEventKind.Member, $"{member.UniqueAddress.Uid}", $"{nameOf(member.Address)} {member.Status}");
                break;
            case Warning { LogClass.FullName: HoldUpWatch.Resolver }:
                AgentEvent.Tell(AgentEventKind.Decided, ""); // all its warnings come with a decision
                break;
            default:
                break; // no judge needs it
        }
    }

    private static void TellIfUnique(AgentEventKind kind, IActorRef actor)
    {
        if (ActorTree.UniqueName(actor) is { } name)
        {
            var parent = ((IInternalActorRef)actor).Parent;
            AgentEvent.Tell(kind, name, $"{parent.Path.Name} {ActorTree.RoleOf(parent)}".TrimEnd());
        }
    }
}
