using ActorLab.Applications;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Tests.Runs;

public sealed class ProcessFaultsTests
{
    private static readonly Scenario Any = new() { Name = "any", Placements = [] };
    private static readonly TimeSpan Time = TimeSpan.FromSeconds(12);
    private static readonly Set<NodeId> Nodes = NodeId.Range(2).ToSet();

    [Fact]
    public void Every_seed_of_a_short_run_has_a_fault_and_keeps_those_that_it_drew_itself()
    {
        var faults = ProcessFaults.Parse("partition", new TestForm(), Any, Time, canPause: true);
        foreach (var seed in Enumerable.Range(1, 40))
        {
            var own = RealTimeNemesis.Draw(Nodes, faults, seed, Time, default);
            var plan = ProcessFaults.Draw(Nodes, faults, new TestRequest("", new Dictionary<string, string>(), seed, Time), default);

            Assert.NotEmpty(FaultSpans.FaultsOf(plan));
            Assert.Equal(FaultSpans.FaultsOf(own).Any(fault => fault.At.TotalSeconds < 11), own.Schedule == plan.Schedule);
            Assert.NotEmpty(FaultSpans.FaultsOf(AppNemesis.Draw("crash", Nodes, seed, Time, Time)));
        }
    }

    [Theory]
    [InlineData("all", true, true)]
    [InlineData("all", false, false)]
    [InlineData("all,pause", false, true)]
    public void All_faults_are_those_that_the_system_can_strike(string names, bool canPause, bool pauses) =>
        Assert.Equal(pauses, ProcessFaults.Parse(names, new TestForm(), Any, Time, canPause).PauseEvery > TimeSpan.Zero);
}
