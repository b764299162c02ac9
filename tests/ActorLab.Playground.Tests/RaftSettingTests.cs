using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using ActorLab.Playground;
using ActorLab.Simulation;

namespace ActorLab.Tests.Playground;

/// <summary>Raft without the thesis's additions, as the playground opens it.</summary>
public sealed class RaftSettingTests
{
    [Theory]
    [InlineData("leases=0")]
    [InlineData("sessions=0")]
    [InlineData("prevote=0 leases=0 sessions=0")]
    [InlineData("leases=0 sessions=0 compact=5 linger=2 followers=1 removes=1")]
    [Trait("Tier", "Weekly")]
    public void Two_hundred_seeds_of_every_fault_break_no_property(string values)
    {
        for (var seed = 1; seed <= 200; seed++)
        {
            var (scenario, options, command) = UnderAllFaults(values, seed);
            var violation = Simulator.Run(scenario, options).Violation;
            Assert.True(violation is null, $"{command}: {violation?.Reason}");
        }
    }

    [Fact]
    public void No_lease_runs_and_no_write_is_sent_twice()
    {
        var (scenario, options, _) = UnderAllFaults("leases=0 sessions=0", seed: 1);
        var turns = new List<TurnSeen>();

        Assert.Null(Simulator.Run(scenario, options with { Watch = turns.Add }).Violation);

        var sent = turns.SelectMany(turn => turn.Effects).OfType<Effect.Send>().Select(send => send.Message).ToList();
        Assert.NotEmpty(sent.OfType<StoreMessage.Reply>());
        Assert.Empty(sent.OfType<StoreMessage.OpenSession>());
        Assert.Distinct(sent.OfType<StoreMessage.Request>().Select(request => (request.Session, request.Number)));
        Assert.DoesNotContain(turns, turn => turn.Input is Input.Expire { Timer.Name: "lease" or "quorum" });
    }

    private static SimulatorSetup UnderAllFaults(string values, int seed) => SimulatorSetup.Of(
        Page.Algorithms,
        new Setup("raft", IsSteered: false, ScenarioArguments.Read(values).ToDictionary(pair => pair.Key, pair => pair.Value))
        {
            Seed = seed,
            Faults = "all",
            Users = Users.Busy,
        });
}
