using ActorLab.Checking;
using ActorLab.Simulation;

namespace Own.Algorithm1.Tests;

public sealed class LockTests
{
    [Fact]
    public void The_second_client_waits_for_the_first_even_across_a_restart()
    {
        var server = new OneRole<ServerState, ServerDisk, Message>("n1/server", new Server());

        server.Hear("n2/client", new Acquire(1)).Restart().Hear("n3/client", new Acquire(1));
        Assert.Empty(server.Sent<Granted>("n3/client"));

        server.Hear("n2/client", new Release(1));
        Assert.Single(server.Sent<Granted>("n3/client"));
    }

    [Fact]
    public void The_properties_hold_in_every_reachable_state() =>
        Assert.True(ModelChecker.Check(LockScenario.Family.With(("clients", 3))).Passed);

    [Fact]
    public void The_checker_catches_the_mutant() =>
        Assert.Equal(VerdictKind.Violated, ModelChecker.Check(Forgetful.Mutant.Family.With())[LockProperties.MutualExclusion.Name].Kind);

    [Fact]
    public void The_properties_hold_in_simulated_runs_with_crashes()
    {
        var options = new SimulationOptions { Faults = new FaultOptions { CrashEvery = TimeSpan.FromSeconds(1) } };
        Simulator.RunMany(LockScenario.Family.With(("clients", 5)), options, Seeds.Of(200))
            .RequireHolds(Seeds.Reproduce(nameof(The_properties_hold_in_simulated_runs_with_crashes)));
    }
}
