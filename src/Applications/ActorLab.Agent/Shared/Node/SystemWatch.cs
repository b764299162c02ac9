using System.Collections.Concurrent;
using Akka.Actor;
using Akka.Event;

namespace ActorLab.Agent;

/// <summary>Tells the lab what the node's actor system publishes. Safe for any thread.</summary>
public sealed class SystemWatch(NodeAgent node)
{
    private const int MaxClaims = 1_000;

    private static readonly TimeSpan ExitWithin = TimeSpan.FromSeconds(5);

    private readonly ConcurrentDictionary<(string, bool), bool> _claims = [];
    private readonly LogRelay _log = new();

    public AskWatch Asks { get; } = new();

    public void Follow(ExtendedActorSystem system)
    {
        var failures = new FailureWatch(system);
        EventTap.On(system, message => Hear(message, failures), [.. JudgedEvents.Channels, typeof((string, string, bool))]);
        JudgedEvents.TellOfShutdown(system);
        new Thread(() => KeepTicking(system)) { IsBackground = true, Name = "actorlab" }.Start();
    }

    /// <summary>For a host that watches the members and the log itself, and has no thread to spare.</summary>
    public void FollowFailuresAndClaims(ExtendedActorSystem system)
    {
        var failures = new FailureWatch(system);
        EventTap.On(system, message => Judge(message, failures), typeof(ActorStarted), typeof(LogEvent), typeof((string, string, bool)));
    }

    /// <summary>Claims that are broken have room of their own, so that many others cannot hide one.</summary>
    public void Claim(string judge, bool isTrue)
    {
        var isBroken = !isTrue && judge.StartsWith(AgentJudges.Always, StringComparison.Ordinal);
        if (_claims.Count < (isBroken ? 2 * MaxClaims : MaxClaims) && _claims.TryAdd((judge, isTrue), true))
        {
            AgentEvent.Tell(AgentEventKind.Claim, judge, $"{isTrue}");
        }
    }

    /// <summary>It has a thread of its own, so a gap between two ticks means that the whole process stood still.</summary>
    private void KeepTicking(ExtendedActorSystem system)
    {
        var cluster = node.Cluster;
        var settings = JudgedEvents.SettingsOf(cluster, node.Config.FirstNodes().Length);
        var holdUps = new HoldUpWatch(system, JudgedEvents.HasAkkasResolver(cluster));
        for (var isFirst = true; node.System == system && !system.WhenTerminated.IsCompleted; isFirst = false)
        {
            AgentEvent.Tell(AgentEventKind.Tick, $"{cluster.SelfUniqueAddress.Uid}");
            if (isFirst)
            {
                AgentEvent.Tell(AgentEventKind.Settings, "", AgentJson.Write(settings));
            }
            else if (!cluster.IsTerminated && holdUps.Look() is { } trouble)
            {
                AgentEvent.Tell(AgentEventKind.HeldUp, "", trouble);
            }

            Asks.Report(Reported.Now).ForEach(report => report.Tell());
            Thread.Sleep(AgentEvent.TickEvery);
        }

        Thread.Sleep(ExitWithin);
        if (node.System == system)
        {
            AgentEvent.Tell(AgentEventKind.Warning, "", $"The actor system of {node.Config.Node} has ended, but its process goes on, "
                + "so it will never rejoin unless something restarts it.");
        }
    }

    private void Hear(object message, FailureWatch failures)
    {
        JudgedEvents.Tell(message, node.NameOf);
        node.Relay(message);
        if (message is LogEvent line)
        {
            _log.Tell(line);
        }

        Judge(message, failures);
    }

    private void Judge(object message, FailureWatch failures)
    {
        switch (message)
        {
            case ActorStarted started:
                failures.Hear(started);
                node.Snapshots.Hear(started);
                node.Queries.Hear(started);
                break;
            case LogEvent line:
                failures.Hear(line);
                break;
            case ("always", string claim, bool isTrue):
                Claim(AgentJudges.Always + claim, isTrue);
                break;
            case ("sometimes", string claim, bool isTrue):
                Claim(AgentJudges.Sometimes + claim, isTrue);
                break;
            default:
                break; // an event of the cluster, or a tuple of the program's own
        }
    }
}
