using Akka.Configuration;

namespace ActorLab.Agent;

/// <summary>Looks for settings that bring about the symptoms of Akka's known gaps: docs/applications/resolver-gaps.md.</summary>
/// <param name="config">All settings of the actor system.</param>
/// <param name="nodes">The size of the cluster.</param>
internal sealed class ClusterSettingsCheck(Config config, int nodes)
{
    private const string Cluster = "akka.cluster.", Resolver = Cluster + "split-brain-resolver.", Detector = Cluster + "failure-detector.";
    private const string Provider = Cluster + "downing-provider-class", Strategy = Resolver + "active-strategy";
    private const string Margin = Cluster + "down-removal-margin", Watchers = Detector + "monitored-by-nr-of-members";
    private const string RetryJoin = Cluster + "retry-unsuccessful-join-after", JoinTimeout = Cluster + "seed-node-timeout";
    private const string GossipLife = Cluster + "gossip-time-to-live", DetectorClass = Detector + "implementation-class";

    /// <summary>Akka's defaults have been 5 and 9.</summary>
    private const int MinWatchers = 5;

    private static readonly TimeSpan Second = TimeSpan.FromSeconds(1);

    /// <summary>Each node starts these timers when it starts, so two nodes can act a whole interval apart.</summary>
    private static readonly string[] Intervals =
    [
        Detector + "heartbeat-interval", Detector + "expected-response-after", Cluster + "unreachable-nodes-reaper-interval",
        Cluster + "gossip-interval", Cluster + "leader-actions-interval", Cluster + "periodic-tasks-initial-delay",
        Cluster + "scheduler.tick-duration",
    ];

    private static readonly string[] MustBeEqual =
    [
        Strategy, Margin, Resolver + "down-all-when-unstable", Resolver + "keep-majority.role", Resolver + "keep-oldest.role",
        Resolver + "keep-oldest.down-if-alone", Resolver + "static-quorum.role", Resolver + "static-quorum.quorum-size",
        Detector + "threshold", DetectorClass,
    ];

    private static readonly string[] MustLastEqually =
        [Resolver + "stable-after", Detector + "acceptable-heartbeat-pause", Detector + "min-std-deviation", .. Intervals];

    private TimeSpan StableAfter => config.GetTimeSpan(Resolver + "stable-after");

    /// <param name="hasAkkasResolver">Whether the downing provider is Akka's split-brain resolver.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    public ClusterSettingsReport Report(bool hasAkkasResolver, TimeSpan patience = default)
    {
        var values = MustBeEqual.Select(path => config.GetString(path, "")).Concat(MustLastEqually.Select(path => $"{TimeAt(path)}"));
        return new(string.Join(' ', values), StableAfter)
        {
            LongestWait = TimeAt(Margin) > patience ? TimeAt(Margin) : patience,
            SlowsCluster = Clause(SlowsCluster()),
            DelaysStop = Clause(hasAkkasResolver ? DelaysStop() : Provider),
            DelaysJoin = Clause(DelaysJoin()),
            UsesLease = config.GetString(Strategy) == "lease-majority",
        };
    }

    private string? SlowsCluster()
    {
        var longest = StableAfter / 3 > Second ? StableAfter / 3 : Second;
        if (Array.Find(Intervals, path => TimeAt(path) > longest) is { } slow)
        {
            return slow;
        }

        if (TimeAt(GossipLife) < Second)
        {
            return GossipLife;
        }

        if (config.GetInt(Watchers) < Math.Min(MinWatchers, nodes - 1))
        {
            return Watchers;
        }

        return config.GetString(DetectorClass).StartsWith("Akka.Remote.", StringComparison.Ordinal) ? null : DetectorClass;
    }

    private string? DelaysStop()
    {
        if (TimeAt(Margin) > TimeSpan.Zero && TimeAt(Margin) < StableAfter)
        {
            return Margin;
        }

        return Array.Find([Cluster + "run-coordinated-shutdown-when-down", Resolver + "down-all-when-unstable"], IsOff);
    }

    /// <summary>The limits are Akka's defaults.</summary>
    private string? DelaysJoin()
    {
        if (IsOff(RetryJoin) || TimeAt(RetryJoin) > TimeSpan.FromSeconds(10))
        {
            return RetryJoin;
        }

        return TimeAt(JoinTimeout) > TimeSpan.FromSeconds(5) ? JoinTimeout : null;
    }

    private bool IsOff(string path) => config.GetString(path, "").ToLowerInvariant() is "off" or "false" or "no" or "";

    private TimeSpan TimeAt(string path) => IsOff(path) ? TimeSpan.Zero : config.GetTimeSpan(path);

    private string? Clause(string? path) => path is null ? null : $"{path} is \"{config.GetString(path, "")}\"";
}
