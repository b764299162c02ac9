using ActorLab.Algorithms.Quorum;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Quorum;

public sealed class SimulationTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("quorum", "nodes=5 repair=1")]
    [InlineData("quorum-handoff", "nodes=5 replicas=3 repair=1")]
    public void It_survives_every_fault(string family, string values) => Run(family, new(values, FaultOptions.All, time: 10, quiet: 4));

    [Fact]
    public void The_right_one_passes_where_its_mutants_are_caught() => Assert.All(
        QuorumMutants.All.Select(mutant => (Family: AlgorithmSet.OriginalOf(mutant), mutant.Simulate)).Distinct(), one => Run(one.Family, one.Simulate));

    [Theory]
    [InlineData("read=1", false)]
    [InlineData("writeback=0", false)]
    [InlineData("writeback=1", true)]
    [InlineData("nodes=5 sloppy=1", false)]
    public void Histories_alone_tell_the_settings_apart(string values, bool isLinearizable)
    {
        var (scenario, options) = MutantMatrix.RunsOf(QuorumScenario.Family, new(values, new FaultOptions { Loss = 0.4 }, time: 10, quiet: 0.1, users: 3));
        options = options with { Properties = Seq.ToSeq(options.Properties!.Value.Where(property => property is Property.OfHistory)) };
        var first = Enumerable.Range(1, isLinearizable ? 3 : 30)
            .Select(seed => Simulator.Run(scenario, options with { Seed = seed })).FirstOrDefault(run => run.Violation is not null);
        output.WriteLine($"seed {first?.Seed}: {first?.Violation?.Reason}");
        Assert.Equal(isLinearizable ? null : Mutant.Linearizability, first?.Violation?.Property);
    }

    private void Run(string family, SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family(family), setting);
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(5)).RequireHolds(Seeds.Reproduce("Quorum.SimulationTests")));
    }
}
