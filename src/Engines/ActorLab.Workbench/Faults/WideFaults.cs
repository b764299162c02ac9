using ActorLab.Core;
using static ActorLab.Core.FaultAction;
using static ActorLab.Workbench.FaultHosts;

namespace ActorLab.Workbench;

/// <summary>The part of the <see cref="FaultTable"/> that <c>wide</c> has and <c>all</c> lacks.</summary>
internal static class WideFaults
{
    public static IEnumerable<Fault> All =>
    [
        OfPlugin("journal.reject", "one node's journal rejects its writes", PluginTrouble.RejectedWrites, maxDelayMillis: 0),
        OfPlugin("snapshot.slow", "one node's snapshots are up to 3 s late", PluginTrouble.SlowSnapshots, maxDelayMillis: 3_000),
        OfPlugin("query.slow", "one node's queries of the journal are up to 2 s late", PluginTrouble.SlowQueries, maxDelayMillis: 2_000),
        OfPlugin("discovery.stale", "one node's discovery is up to 15 s behind", PluginTrouble.StaleDiscovery, maxDelayMillis: 15_000) with
        {
            Hosts = SimulatedApplication,
            StormWeight = 0, // Cluster Bootstrap promises nothing beyond its stable margin
            WhyNotElsewhere = "only a simulated application gets the lab's discovery",
        },
        FaultTable.Episodes("database.stuck", Apps, "one node's commits reach the database 5 to 25 s late", (node, random, _) => new(
            new Database(DatabaseTrouble.LateCommit, node, TimeSpan.FromMilliseconds(random.Between(5_000, 25_000))),
            new Database(DatabaseTrouble.LateCommit, node, IsOver: true),
            Wait.Millis(500, 5_000))) with { NotInAll = Everywhere, NeedsDatabase = true, WhyNotElsewhere = FaultTable.NoDatabase },
        Deployment("roll", "each node is replaced by one on another address, which starts first", DeployStep.Roll),
        Deployment("roll.hasty", "the same, but a node that has not stopped within up to 5 s is killed", DeployStep.Roll) with
        {
            Episode = (node, random, usual) =>
                new(new Deploy(DeployStep.Roll, node, TimeSpan.FromMilliseconds(random.Between(100, 5_000))), null, Whole(usual)),
        },
        Deployment("scale", "a node is added, and later leaves", DeployStep.ScaleUp) with
        {
            Episode = (node, _, usual) =>
                new(new Deploy(DeployStep.ScaleUp, node), new Deploy(DeployStep.ScaleDown, node), usual.PartitionFor),
            Owns = action => action is Deploy,
        },
        Deployment("leave", "a node stops for good", DeployStep.Leave),
        Deployment("lasting", "a node is killed, and stays down after the faults end", DeployStep.Lose),
        Deployment("forming", "the nodes start in any order, and one is cut off, paused or killed meanwhile", DeployStep.Form) with
        {
            RateKind = RateKind.None,
            ComesFirst = true,
        },
    ];

    private static Wait Whole(FaultOptions usual) => Wait.Millis(usual.CrashEvery.TotalMilliseconds, usual.CrashEvery.TotalMilliseconds);

    private static Fault Deployment(string name, string help, DeployStep step) =>
        FaultTable.Episodes(name, Apps, help, (node, _, usual) => new(new Deploy(step, node), null, Whole(usual))) with
        {
            DefaultRate = usual => new(Time: usual.CrashEvery),
            NotInAll = Everywhere,
            IsDeployment = true,
            Owns = action => (action as Deploy)?.Step == step,
            WhyNotElsewhere = "only an application is deployed",
        };

    private static Fault OfPlugin(string name, string help, PluginTrouble trouble, int maxDelayMillis)
    {
        var fault = FaultTable.Episodes(name, Apps, help, (node, random, _) => new(
            new Plugin(trouble, node, TimeSpan.FromMilliseconds(random.Between(maxDelayMillis / 10, maxDelayMillis))),
            new Plugin(trouble, node, IsOver: true),
            Wait.Millis(1_000, 5_000 + maxDelayMillis)));
        return fault with
        {
            NotInAll = Everywhere,
            NeedsJournal = true,
            Owns = action => (action as Plugin)?.Trouble == trouble,
            WhyNotElsewhere = "only an application has Akka's plug-ins",
        };
    }
}
