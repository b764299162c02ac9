using ActorLab.Algorithms.Broadcast;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Broadcast;

public sealed class BroadcastTests
{
    [Theory]
    [InlineData(1, "Agreement")]
    [InlineData(2, "FIFO Order")]
    [InlineData(3, "Causal Order")]
    [InlineData(4, "Total Order")]
    public void Each_rung_has_the_anomaly_that_the_next_removes(int rung, string broken)
    {
        var result = ModelChecker.Check(BroadcastScenario.Family.With(("rung", rung), ("claim", rung + 1)));

        Assert.Equal(broken, Assert.Single(result.Verdicts, verdict => verdict.Kind == VerdictKind.Violated).Property.Name);
    }

    [Theory]
    [InlineData("rung=1", 14_561)]
    [InlineData("rung=2", 32_109)]
    [InlineData("rung=3", 18_173)]
    [InlineData("rung=4", 16_903)]
    [InlineData("rung=5 messages=2", 32_536)]
    [Trait("Tier", "Weekly")]
    public void Each_rung_keeps_its_own_promises_through_a_crash(string values, long worlds)
    {
        var result = ModelChecker.Check(BroadcastScenario.Family.With(ScenarioArguments.Read(values)));

        Assert.Null(result.Counterexample);
        Assert.Equal(worlds, result.Distinct);
    }

    [Theory]
    [InlineData(1)]
    [InlineData(4)]
    [InlineData(5)]
    public void Everything_arrives_after_all_faults(int rung)
    {
        var (scenario, options) = MutantMatrix.RunsOf(BroadcastScenario.Family, new($"rung={rung}", FaultOptions.All, time: 10, quiet: 4));

        Assert.All(Enumerable.Range(1, 3), seed =>
        {
            var run = Simulator.Run(scenario, options with { Seed = seed });
            Assert.Null(run.Violation);
            Assert.Equal(VerdictKind.Holds, run.FindingOf("Validity"));
        });
    }

    [Fact]
    public void One_packet_releases_a_whole_backlog_in_its_order()
    {
        var process = ProcessOf(new FifoBroadcast(NodeId.Range(3)));
        foreach (var number in Enumerable.Range(1, 30).Reverse())
        {
            var packet = new Packet(new PacketId(new NodeId("n1"), number), new Content.Post("x"), VectorClock.Zero);
            process = process.Hear("n1/process", new BroadcastMessage.Data(packet));
        }

        Assert.Equal(Enumerable.Range(1, 30), process.State.Disk.Recent.Select(packet => (int)packet.Id.Number));
        Assert.Empty(process.State.Disk.Received.Beyond);
    }

    [Fact]
    public void An_empty_message_is_refused() =>
        Assert.Throws<FormatException>(() => BroadcastOnCluster.Operation.Build(Map.Of(("text", " "))));

    private static OneRole<BroadcastState, BroadcastDisk, BroadcastMessage> ProcessOf(BestEffortBroadcast rung) => new("n2/process", rung);
}
