using ActorLab.Checking;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests;

/// <summary>A small check and a few seeds of every algorithm's first scenario. The larger ones are in its own folder.</summary>
public sealed class EveryAlgorithmTests
{
    /// <summary>These are there to show a property break.</summary>
    private static readonly string[] MeantToFail = ["two-generals", "lying-raft"];

    /// <summary>With their default parameters, these assume reliable links and no crash.</summary>
    private static readonly string[] WithoutFaults = ["snapshot", "lai-yang", "termination", "mutex", "ping-pong"];

    public static TheoryData<string> Names =>
        [.. BuiltIn.Algorithms.All.Select(algorithm => algorithm.Families[0].Name).Except(MeantToFail)];

    [Theory]
    [MemberData(nameof(Names))]
    public void Its_first_states_break_no_invariant(string name)
    {
        var result = ModelChecker.Check(BuiltIn.Algorithms.Family(name).With(), new CheckOptions { MaxStates = 500, Threads = 1 });

        Assert.Null(result.Failure);
        Assert.Empty(result.Verdicts.Where(verdict => verdict.Kind == VerdictKind.Violated).Select(verdict => verdict.Property.Name));
        Assert.True(result.Distinct > 1);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void Three_seeds_break_no_property(string name)
    {
        var time = TimeSpan.FromSeconds(6);
        var faults = WithoutFaults.Contains(name) ? "none" : "all";
        var request = new SimulationRequest(name, new Dictionary<string, int>(), 1, time, time / 2, faults, null);
        var (scenario, options) = request.Build(BuiltIn.Algorithms);

        var runs = Seeds.Of(3).Select(seed => Simulator.Run(scenario, options with { Seed = seed })).ToList();

        Assert.All(runs, run => Assert.True(run.Violation is null, $"Seed {run.Seed}: {run.Violation?.Reason}"));
        Assert.Contains(runs.SelectMany(run => run.Verdicts), verdict => verdict.Kind == VerdictKind.Holds);
    }
}
