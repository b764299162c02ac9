using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The lab's faults as they apply to an application, whose messages the lab sees only as packets.</summary>
public static class AppFaults
{
    /// <summary>Sets the pace of faults for programs whose own time limits the lab cannot read.</summary>
    public static readonly TimeSpan PatienceWithoutCluster = TimeSpan.FromSeconds(5);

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

    /// <exception cref="BadInput">The plan changes the build, and there is only one.</exception>
    public static void RequireOlder(FaultPlan plan, Application application)
    {
        if (application.Older is null
            && plan.Schedule.Any(fault => fault.Action is FaultAction.Deploy { Step: DeployStep.Upgrade or DeployStep.RollBack }))
        {
            throw new BadInput("The fault plan changes the build: use lab simulate with --upgrade-from.");
        }
    }

    /// <inheritdoc cref="AgentPlan.Require"/>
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

    /// <inheritdoc cref="AgentPlan.Require"/>
    public static void Require(FaultPlan plan, Set<NodeId> nodes, FaultHosts host, bool hasDatabase = false)
    {
        if (!hasDatabase && plan.Schedule.Any(fault => fault.Action is FaultAction.Database))
        {
            throw new BadInput($"The fault plan {FaultTable.NeedsOwnPostgres}");
        }

        foreach (var (_, action) in FaultSpans.ScheduleOf(plan))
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
                AgentPlan.Require(rule);
            }
        }

        new FaultPlanCheck(nodes, "the application", null!, () => []) { Host = host }.Require(plan);
        FaultStriker.RequirePossible(plan);
    }
}
