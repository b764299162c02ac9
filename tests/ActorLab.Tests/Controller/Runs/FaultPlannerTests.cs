using System.Text.Json;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

public sealed class FaultPlannerTests
{
    private static readonly TimeSpan Minute = TimeSpan.FromMinutes(1);

    [Fact]
    public void The_seed_decides_the_plan()
    {
        Assert.Equal(Draw(1), Draw(1));
        Assert.NotEqual(Draw(1), Draw(2));
    }

    [Fact]
    public void Every_plan_is_a_valid_file_that_processes_can_be_given()
    {
        var kinds = new HashSet<string>();
        foreach (var plan in Seeds.Of(50).Select(Draw))
        {
            Assert.Equal(plan.Schedule, FaultJson.Read(JsonSerializer.Serialize(plan, FaultJson.Options)).Schedule);
            Assert.All(plan.Schedule, fault => Assert.Null(FaultStriker.Obstacle(fault.Action, forgets: false)));
            Assert.All(plan.Schedule, fault => Assert.True(fault.At < Minute));
            kinds.UnionWith(FaultSpans.FaultsOf(plan).Select(fault => fault.Action.GetType().Name));
        }

        Assert.True(!Seeds.All || kinds.SetEquals(["Messages", "Crash", "PowerCut", "Cut", "Flap", "Pause", "Slow", "Clock"]), string.Join(' ', kinds));
    }

    [Fact]
    public void A_fault_that_is_left_out_takes_its_repair_with_it()
    {
        var plan = Draw(1);
        var crash = FaultSpans.FaultsOf(plan).First(fault => fault.Action is FaultAction.Crash);

        var kept = FaultSpans.Keeping(plan, [crash]).Schedule;

        Assert.Equal([crash.Action, new FaultAction.Restart(((FaultAction.Crash)crash.Action).Node)], kept.Select(fault => fault.Action));
    }

    [Fact]
    public void Drawing_ends_at_the_first_fault_too_many_unless_the_plan_is_thinned_later()
    {
        var restless = FaultOptions.None with { PartitionEvery = TimeSpan.FromMilliseconds(2) };
        FaultPlan Drawn(bool isThinnedLater) => FaultPlanner.Draw(NodeId.Range(3).ToSet(), restless, 1, Minute, default, isThinnedLater);

        Assert.StartsWith("That would be 10,001 faults in the first ", Assert.Throws<BadInput>(() => Drawn(isThinnedLater: false)).Message);
        Assert.Contains(Drawn(isThinnedLater: true).Schedule, fault => fault.At > Minute * 0.99);
    }

    private static FaultPlan Draw(long seed) => FaultPlanner.Draw(
        NodeId.Range(5).ToSet(), FaultOptions.All with { FlapPeriod = Wait.Millis(100, 400) }, seed, Minute, TimeSpan.FromMilliseconds(50));
}
