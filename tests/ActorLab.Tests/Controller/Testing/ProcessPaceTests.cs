using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

public sealed class ProcessPaceTests
{
    private static readonly TimeSpan Time = TimeSpan.FromSeconds(12);
    private static readonly FaultPace Pace = ProcessPace.For(new TestForm(), Time);
    private static readonly Set<NodeId> Nodes = NodeId.Range(2).ToSet();

    [Fact]
    public void Every_seed_of_a_short_run_has_a_fault_and_keeps_those_that_it_drew_itself()
    {
        var faults = FaultList.Parse("partition", FaultHosts.RoleProcesses);
        var crashes = FaultList.Parse("crash", FaultHosts.ApplicationProcesses);
        foreach (var seed in Enumerable.Range(1, 40))
        {
            var own = FaultPlanner.Draw(Nodes, faults.OptionsAt(Pace), seed, Time, default);
            var plan = FaultPlanner.Draw(faults, Pace, Nodes, seed, Time);

            Assert.NotEmpty(FaultSpans.FaultsOf(plan));
            Assert.Equal(FaultSpans.FaultsOf(own).Any(fault => fault.At.TotalSeconds < 11), own.Schedule == plan.Schedule);
            Assert.NotEmpty(FaultSpans.FaultsOf(FaultPlanner.Draw(crashes, AppFaults.PaceFor(Time, Time), Nodes, seed, Time)));
        }
    }

    [Fact]
    public void All_faults_include_pauses()
    {
        var options = FaultList.Parse("all", FaultHosts.RoleProcesses).OptionsAt(FaultPace.OfSimulator);
        Assert.True(options.PauseEvery > TimeSpan.Zero);
    }
}
