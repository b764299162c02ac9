using ActorLab.Algorithms.Web;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Web;

public sealed class WebTests
{
    [Fact]
    public void One_retry_is_enough_whenever_a_node_dies()
    {
        var result = ModelChecker.Check(WebScenario.Family.With());
        Assert.True(result.Passed, $"{result.Counterexample}");
        Assert.Equal(33_675, result.Distinct);
    }

    [Fact]
    [Trait("Tier", "CI")]
    public void It_survives_every_fault()
    {
        var (scenario, options) = MutantMatrix.RunsOf(WebScenario.Family, new("nodes=5", FaultOptions.All, time: 6, quiet: 3));
        Simulator.RunMany(scenario, options, Seeds.Of(100)).RequireHolds(Seeds.Reproduce(nameof(WebTests)));
    }

    [Fact]
    public void A_silent_server_gets_only_health_checks_until_it_answers()
    {
        var balancer = new Testing.OneRole<BalancerState, NoDisk, WebMessage>("n1/balancer", new Balancer(NodeId.Range(2), TimeSpan.FromSeconds(1)));
        balancer.Ask(1, new Factor(6)).Expire("deadline-1").Forget().Ask(2, new Factor(6)).Ask(3, new Factor(6)).Expire("health");
        Assert.Equal([new WebMessage.HealthCheck()], balancer.Sent<WebMessage>("n2/server"));
        Assert.Single(balancer.Hear("n2/server", new WebMessage.Healthy()).Ask(4, new Factor(6)).Sent<WebMessage.Request>("n2/server"));
    }
}
