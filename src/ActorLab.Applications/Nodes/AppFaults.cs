using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>The lab's faults as they apply to an application, whose messages the lab sees only as packets.</summary>
internal static class AppFaults
{
    /// <summary>
    /// Faults go at the pace of the application's own cluster. About half of the cuts and pauses last long enough for its resolver to
    /// decide. A cluster needs several times that long to recover, so more frequent faults would leave it no time to serve.
    /// </summary>
    /// <param name="time">How long the faults go on.</param>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    public static FaultPace PaceFor(TimeSpan time, TimeSpan patience)
    {
        var every = time < 6 * patience ? time : 6 * patience;
        var decides = patience.TotalMilliseconds;
        var all = FaultOptions.None with
        {
            CrashEvery = every,
            Downtime = Wait.Millis(100, decides),
            PartitionEvery = every / 2,
            PartitionFor = Wait.Millis(decides / 10, 2 * decides),
            Shapes = FaultOptions.All.Shapes,
            FlapPeriod = Wait.Millis(
                FaultPlans.ShortestPeriod.TotalMilliseconds, FaultPlans.ShortestPeriod.TotalMilliseconds + (decides / 2)),
            PauseEvery = every,
            PauseFor = Wait.Millis(decides / 10, 2 * decides),
            SlowEvery = every,
            SlowFor = Wait.Millis(decides / 10, decides),
        };
        return new FaultPace(all with { Messages = FaultOptions.All.Messages }, all);
    }

    /// <summary>The part of the faults in force that one node's agent must apply.</summary>
    public static AgentFaults For(string host, IReadOnlyList<string> all, FaultPlan plan)
    {
        var node = new NodeId(Twins.PlaceOf(host));
        var peers = all.Select(name => (Name: name, Place: new NodeId(Twins.PlaceOf(name)))).Where(peer => peer.Place != node).ToList();
        var plugins = plan.OfJournals.OfType<FaultAction.Plugin>().Where(one => one.Node == node)
            .ToDictionary(one => one.Trouble, one => one.Delay);
        var journal = plan.OfJournals.OfType<FaultAction.Journal>().FirstOrDefault(one => one.Node == node);
        var kill = plan.OfJournals.OfType<FaultAction.CrashAtWrite>().FirstOrDefault(one => one.Node == node);
        return new AgentFaults(
            plan.Version,
            [.. peers.Where(peer => plan.IsCut(node, peer.Place)).Select(peer => peer.Name)],
            [.. peers.Where(peer => plan.IsCut(peer.Place, node)).Select(peer => peer.Name)],
            [
                .. from peer in peers
                   from rule in plan.RulesFor(node, peer.Place)
                   let delay = rule as LinkRule.Delay
                   select new PacketRule(
                       rule.Id, peer.Name, rule.Probability, rule.Limit, rule is LinkRule.Drop,
                       delay?.By ?? default, delay?.Jitter ?? default),
            ],
            new JournalFault(
                journal?.Delay ?? default, journal?.Fails == true,
                kill is null ? KillPoint.None : kill.IsStored ? KillPoint.AfterWrite : KillPoint.BeforeWrite)
            {
                Rejects = plugins.ContainsKey(PluginTrouble.RejectedWrites),
            })
        {
            SnapshotDelay = plugins.GetValueOrDefault(PluginTrouble.SlowSnapshots),
            QueryDelay = plugins.GetValueOrDefault(PluginTrouble.SlowQueries),
            DiscoveryDelay = plugins.GetValueOrDefault(PluginTrouble.StaleDiscovery),
        };
    }

    /// <exception cref="BadInput">The plan changes the build, and there is only one.</exception>
    public static void RequireOlder(FaultPlan plan, Application application)
    {
        if (application.Older is null
            && plan.Schedule.Any(fault => fault.Action is FaultAction.Deploy { Step: DeployStep.Upgrade or DeployStep.RollBack }))
        {
            throw new BadInput("The fault plan changes the build: use lab simulate with --upgrade-from.");
        }
    }

    /// <exception cref="BadInput">It cannot strike an application.</exception>
    public static void Require(LinkRule rule)
    {
        if (rule is not (LinkRule.Delay or LinkRule.Drop) || rule.Message is not null || rule.Scenario is not null)
        {
            throw new BadInput(
                "The links of an application can be cut, and can delay or drop packets. No other rule applies, and none by message.");
        }
    }

    /// <inheritdoc cref="Require(LinkRule)"/>
    public static void RequireSimulated(FaultPlan plan, Application application)
    {
        Require(plan, NodeId.Range(application.Nodes.Count).ToSet(), FaultHosts.SimulatedApplication, application.Request.UsesPostgres);
        RequireOlder(plan, application);
        if (application.RedisUse == RedisUse.None && plan.Schedule.Any(fault => fault.Action is FaultAction.RedisFault))
        {
            throw new BadInput($"The fault plan {MachineFaults.NeedsOwnRedis}");
        }

        var services = plan.Schedule.Select(fault => fault.Action).OfType<FaultAction.Service>();
        if (services.FirstOrDefault(one => !application.Services.Contains(one.Host)) is { } unknown)
        {
            throw new BadInput(
                $"The fault plan strikes the service \"{SafeText.Shorten(unknown.Host ?? "", 80)}\", which the description does not have.");
        }
    }

    /// <inheritdoc cref="Require(LinkRule)"/>
    public static void Require(FaultPlan plan, Set<NodeId> nodes, FaultHosts host, bool hasDatabase = false)
    {
        if (!hasDatabase && plan.Schedule.Any(fault => fault.Action is FaultAction.Database))
        {
            throw new BadInput($"The fault plan {FaultTable.NeedsOwnPostgres}");
        }

        foreach (var (_, action) in FaultPlayer.ScheduleOf(plan))
        {
            IEnumerable<LinkRule> rules = action switch
            {
                FaultAction.SetLinks links => links.Rules,
                FaultAction.Messages messages => messages.Rules.SelectMany(rule => LinkRule.Of(rule.Faults)),
                FaultAction.Duplicate { Probability: > 0 } => [new LinkRule.Duplicate()],
                _ => [],
            };
            foreach (var rule in rules)
            {
                Require(rule);
            }
        }

        new FaultPlanCheck(nodes, "the application", null!, () => []) { Host = host }.Require(plan);
        FaultStriker.RequirePossible(plan);
    }
}
