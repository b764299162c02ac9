using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Simulation;

/// <summary>The trials of the shrinker run without the observers that the broken claim does not read.</summary>
public sealed class ReadObserversTests
{
    [Theory]
    [InlineData("coverage")]
    [InlineData("assumption")]
    [InlineData("assumption, before the claim breaks")]
    public void A_run_shrinks_although_something_beside_its_claim_reads_observers(string reader)
    {
        var (raft, options) = MutantMatrix.RunsOf(BuiltIn.Algorithms.Family("raft"), new SimulatorSetting("", null, time: 3, quiet: 1));
        int ReadAll(IWorld world) => raft.Observers.Select(observer => world.Observed(observer)).ToList().Count;
        static bool AllAreUp(IWorld world) => world.Addresses.All(world.IsUp);
        var scenario = raft with
        {
            Assumption = reader switch
            {
                "assumption" => new("it is observed", world => ReadAll(world) > 0),
                "assumption, before the claim breaks" => new("it is observed", world => !AllAreUp(world) || ReadAll(world) > 0),
                _ => null,
            },
        };
        var claim = new Property.Always("All Are Up", "No node is down.", AllAreUp)
        {
            Covers = reader == "coverage" ? new("observer", world => ReadAll(world)) : null,
        };
        options = options with
        {
            Faults = FaultOptions.None,
            Script = [new(TimeSpan.FromSeconds(1), new FaultAction.Crash(new NodeId("n1")))],
            Properties = [claim],
        };

        var shrunk = Shrinker.Shrink(scenario, options, new ShrinkOptions { Limit = TimeSpan.FromMinutes(5) })!;

        Assert.Equal((claim.Name, 1, 0), (shrunk.Result.Violation?.Property, shrunk.After.Faults, shrunk.After.Operations));
    }
}
