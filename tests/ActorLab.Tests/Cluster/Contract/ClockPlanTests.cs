using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Tests.Contract;

/// <summary>The clocks in a plan of faults, as JSON.</summary>
public sealed class ClockPlanTests
{
    [Fact]
    public void Nodes_get_the_clocks_with_their_fault_plan_but_files_cannot_name_them()
    {
        var skew = new ClockSkew(new NodeId("n2"), Offset: -300, Drift: 200, Since: 1_000_000);
        var plan = FaultPlan.None with { Clocks = ClockPlan.None.With(skew) with { Bound = TimeSpan.Zero, Source = "truetime" } };
        Assert.Equal(plan, FaultPlanJson.Of(plan).ToPlan());
        Assert.Equal(100, plan.Clocks.SkewOf(skew.Node).OffsetAt(3_000_000));
        var refusal = Assert.Throws<FormatException>(() => FaultJson.Read("""{"cuts": ["n1>n2"], "clocks": {}}"""));
        Assert.Contains("unknown field", refusal.Message, StringComparison.Ordinal);
    }
}
