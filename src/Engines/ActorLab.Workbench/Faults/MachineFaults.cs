using ActorLab.Core;
using static ActorLab.Core.FaultAction;
using static ActorLab.Workbench.FaultHosts;

namespace ActorLab.Workbench;

/// <summary>The part of the <see cref="FaultTable"/> that strikes simulated connections and disks, and the private Redis.</summary>
public static class MachineFaults
{
    public const string ResetName = "reset";
    public const string NeedsOwnRedis = "needs the lab's own Redis: add --redis, or call Redis() in the description.";

    private const string NoRedis = "only a simulated application has the lab's Redis";

    public static IEnumerable<Fault> All =>
    [
        OfHost(ResetName, "a live node's connections are reset, some between a request and its answer", HostTrouble.Resets) with
        {
            Episode = (node, _, _) => new(
                new HostFault(HostTrouble.Resets, node), new HostFault(HostTrouble.Resets, node, IsOver: true), Wait.Millis(500, 2_000)),
        },
        OfHost("vanish", "a node's host disappears, and leaves its connections half open", HostTrouble.Vanishes),
        OfHost("power.loss", "the same, and its files lose what was not synced", HostTrouble.LosesPower),
        new("redis", SimulatedApplication, "all of the next three, which need the lab's Redis")
        {
            RateKind = RateKind.Time,
            StandsFor = ["redis.slow", "redis.restart", "redis.failover"],
            NotInAll = Everywhere,
            Owns = action => action is RedisFault,
            WhyNotElsewhere = NoRedis,
        },
        OfRedis("redis.slow", "commands reach Redis up to 3 s late", RedisTrouble.Slow, maxDelayMillis: 3_000),
        OfRedis("redis.restart", "Redis ends all connections, and refuses new ones for a while", RedisTrouble.Restart),
        OfRedis("redis.failover", "a replica takes over, without up to 1 s of acknowledged writes", RedisTrouble.Failover) with
        {
            LosesWritesOfRedis = true,
        },
    ];

    private static Fault OfHost(string name, string help, HostTrouble trouble) =>
        FaultTable.Episodes(name, SimulatedApplication, help, (node, _, usual) =>
            new(new HostFault(trouble, node), new Restart(node), usual.Downtime)) with
        {
            NotInAll = Everywhere,
            StrikesHosts = true,
            Owns = action => (action as HostFault)?.Trouble == trouble,
            WhyNotElsewhere = "only a simulated application has simulated sockets and files",
        };

    private static Fault OfRedis(string name, string help, RedisTrouble trouble, int maxDelayMillis = 0) =>
        FaultTable.Episodes(name, SimulatedApplication, help, (_, random, _) => new(
            new RedisFault(trouble, TimeSpan.FromMilliseconds(random.Between(maxDelayMillis / 10, maxDelayMillis))),
            new RedisFault(trouble, IsOver: true),
            Wait.Millis(500, 4_000))) with
        {
            NotInAll = Everywhere,
            NeedsRedis = true,
            WhyNotElsewhere = NoRedis,
        };
}
