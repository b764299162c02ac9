using ActorLab.Algorithms.Pbft;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Liars;

public sealed class SimulationTests(ITestOutputHelper output)
{
    [Theory]
    [InlineData("strategy=0")]
    [InlineData("strategy=1")]
    [InlineData("strategy=2")]
    [InlineData("strategy=3")]
    [InlineData("strategy=4")]
    [InlineData("strategy=5")]
    [InlineData("strategy=6 first=2")]
    [Trait("Tier", "Weekly")]
    public void Pbft_survives_a_traitor_on_top_of_every_other_fault(string values) =>
        Survives("pbft", new(values, FaultOptions.All, time: 9, quiet: 6), 15);

    [Theory]
    [InlineData("strategy=0")]
    [InlineData("strategy=4 first=2")]
    [Trait("Tier", "Weekly")]
    public void Pbft_survives_with_so_many_users_that_requests_travel_in_bundles(string values)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family("pbft"), new(values, FaultOptions.All, time: 7, quiet: 5));
        var load = options.Clients!;
        var gathers = new Property.Sometimes(
            "A Client Gathers", "It waits for more requests.", world => world.All<PbftClientState>().Any(one => one.State.Expected > 0));
        var runs = Simulator.RunMany(
            scenario with { Properties = scenario.Properties.Add(gathers) },
            options with { Clients = load with { Users = 9, Next = load.NextAmong!(100), Think = Wait.Millis(1, 1_000) } }, Seeds.Of(10));
        output.WriteLine(runs.RequireHolds(Seeds.Reproduce("Liars.SimulationTests"), "The View Changes"));
    }

    [Fact]
    public void Protocol_B_survives_one_traitor_among_six() => Survives("ben-or-byzantine", new("ones=-1", FaultMixes.Overtaking), 100);

    [Theory]
    [InlineData("lying-raft")]
    [InlineData("lying-paxos")]
    public void Silence_is_only_a_crash(string family) => Survives(family, new("clients=1 strategy=1", time: 2, quiet: 1), 20);

    [Theory]
    [InlineData("lying-raft", "clients=1 strategy=4", Mutant.Linearizability)]
    [InlineData("lying-paxos", "clients=1 strategy=4", Mutant.Linearizability)]
    [InlineData("pbft", "traitors=2 strategy=4", Mutant.Linearizability)]
    [InlineData("ben-or-byzantine", "processes=5 strategy=2", "Validity")]
    [Trait("Tier", "CI")]
    public void One_traitor_too_many_is_noticed(string family, string values, string property)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family(family), new(values, time: 2, quiet: 1));
        Assert.Contains(Enumerable.Range(1, 50), seed => Simulator.Run(scenario, options with { Seed = seed }).Violation?.Property == property);
    }

    private void Survives(string family, SimulatorSetting setting, int seeds)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family(family), setting);
        output.WriteLine(Simulator.RunMany(scenario, options, Seeds.Of(seeds)).RequireHolds(Seeds.Reproduce("Liars.SimulationTests")));
    }
}
