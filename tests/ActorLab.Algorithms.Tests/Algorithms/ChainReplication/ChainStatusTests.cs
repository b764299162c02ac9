using System.Text.Json;
using ActorLab.Algorithms.ChainReplication;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.ChainReplication;

public sealed class ChainStatusTests
{
    [Fact]
    public void It_names_the_link_for_which_writes_wait_until_that_is_healed()
    {
        var options = new SimulationOptions { VirtualTime = TimeSpan.FromMinutes(1), WorkloadWithin = TimeSpan.FromSeconds(1) };
        var run = new SimulationRun(ReplicationScenario.Family.With(), options);

        run.Strike(new FaultAction.Cut([new Link(new NodeId("n2"), new NodeId("n3"))]));
        run.RunFor(TimeSpan.FromSeconds(5));
        Assert.StartsWith("Writes wait for version 1 to get from n2 to n3.", Assert.Single(Remarks(run.World)), StringComparison.Ordinal);

        run.Strike(new FaultAction.Heal());
        run.RunFor(TimeSpan.FromSeconds(5));
        Assert.Empty(Remarks(run.World));
        Assert.Contains("client → n1 → n2 → n3 → client", Assert.Single(Remarks(run.World, Tone.Dim)), StringComparison.Ordinal);
    }

    private static IEnumerable<string> Remarks(IWorld world, Tone tone = Tone.Warn)
    {
        var form = ChainReplicationAlgorithm.Value.OnCluster[0];
        var reports = from server in world.All<ChainServerState>()
                      let facts = form.Inspectors[ChainServer.RoleName](server.State).ToDictionary(fact => fact.Name, fact => fact.Value)
                      select new RoleReport(server.Address.Node.Name, "up", true, JsonSerializer.SerializeToNode(facts)!.AsObject(), null);
        var shown = new List<Output>();
        form.Status!.Show(new OutputWriter(shown.Add), [.. reports], null);
        return shown.OfType<Output.Line>().Where(line => line.Parts[0].Tone == tone).Select(line => line.Parts[0].Text);
    }
}
