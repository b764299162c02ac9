using ActorLab.Algorithms.Nakamoto;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Nakamoto;

/// <summary>The chain under the checker and in the simulator.</summary>
public sealed class HostTests
{
    [Theory]
    [InlineData("chain", "", 0, 9_287)]
    [InlineData("chain", "payments=0 blocks=2 syncs=1 forgeries=1", 1, 3_936)]
    [InlineData("double-spend", "", 0, 347)]
    [InlineData("selfish-mining", "", 0, 1_653)]
    [Trait("Tier", "CI")]
    public void Every_world_is_safe(string family, string values, int crashes, int distinct) => Check(family, values, crashes, distinct);

    [Fact]
    [Trait("Tier", "CI")]
    public void It_survives_every_fault() => Simulate(ChainScenario.Family, new("miners=4 forgeries=1", FaultOptions.All, time: 8, quiet: 3));

    [Fact]
    public void The_right_one_passes_where_its_mutants_are_caught() =>
        Assert.All(ChainMutants.All.Select(mutant => mutant.Simulate).Distinct(), setting => Simulate(ChainScenario.Family, setting));

    internal static void Check(string family, string values, int crashes, int distinct)
    {
        var scenario = CheckFamily.Find(BuiltIn.Algorithms, family).Family!.With(ScenarioArguments.Read(values)) with { Faults = new FaultBudget(crashes) };
        var result = ModelChecker.Check(scenario, new CheckOptions { MaxStates = 300_000 });
        Assert.True(result.Passed, string.Join(", ", result.Verdicts.Select(verdict => $"{verdict.Property.Name}: {verdict.Kind}")));
        Assert.Equal(distinct, result.Distinct);
    }

    internal static void Simulate(ScenarioFamily family, SimulatorSetting setting)
    {
        var (scenario, options) = MutantMatrix.RunsOf(family, setting);
        options = options with { Properties = options.Properties!.Value.Where(property => property is not Property.Sometimes).ToSeq() };
        Simulator.RunMany(scenario, options, Seeds.Of(2)).RequireHolds(Seeds.Reproduce("HostTests"));
    }
}
