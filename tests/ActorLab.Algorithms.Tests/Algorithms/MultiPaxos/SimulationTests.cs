using ActorLab.Algorithms.MultiPaxos;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.MultiPaxos;

/// <summary>Every fault there is, with clients whose histories are judged, and what must come true in the quiet part.</summary>
[Trait("Tier", "CI")]
public sealed class SimulationTests(ITestOutputHelper output)
{
    /// <summary>A gap takes several commands in flight when the leader is replaced.</summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public void Busy_clients_leave_gaps_that_the_next_leader_fills()
    {
        var setting = new SimulatorSetting("operations=0", FaultOptions.All with { Loss = 0.2 }, time: 7, quiet: 4, users: 4);
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family(MultiPaxosScenario.Name), setting);
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(30)).RequireHolds(Seeds.Reproduce("MultiPaxos.SimulationTests")));
    }

    [Theory]
    [InlineData("", 200)]
    [InlineData("apart=1 leaders=2 learners=2", 100)]
    public void Seeds_of_every_fault_break_no_property(string values, int seeds)
    {
        var family = BuiltIn.Algorithms.Family(MultiPaxosScenario.Name);
        var arguments = new ScenarioArguments(
            family.Name, family.Parameters, ScenarioArguments.Read(values));
        var scenario = family.Build(arguments);
        var options = new SimulationOptions
        {
            VirtualTime = TimeSpan.FromSeconds(8),
            Quiet = TimeSpan.FromSeconds(4),
            Faults = FaultOptions.All,
            Clients = family.Load(scenario)! with { Think = Wait.Millis(50, 400) },
            Properties = [.. scenario.Properties, .. family.Promises(arguments), LinearizabilityJudge.OfStore.Property],
        };
        var summary = Simulator.RunMany(scenario, options, Seeds.Of(seeds));
        output.WriteLine(summary.RequireHolds(Seeds.Reproduce("MultiPaxos.SimulationTests"), "A Gap Is Filled"));
        if (Seeds.All)
        {
            Assert.Equal(seeds, summary.RunsThatReached("A Command Is Chosen"));
            Assert.True(summary.RunsThatReached("The Leader Changes") > seeds / 2, summary.ToString());
            Assert.True(summary.RunsThatReached("A Learner Catches Up") > seeds / 2, summary.ToString());
        }
    }
}
