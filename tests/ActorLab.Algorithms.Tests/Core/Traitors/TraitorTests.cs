using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Signatures;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Tests.Core;

/// <summary>A traitor in the place of any role. Ben-Or's protocol A is for processes that die: what a liar breaks there is found.</summary>
public sealed class TraitorTests
{
    private static readonly SimulationOptions Short = new() { VirtualTime = TimeSpan.FromMilliseconds(500), Quiet = TimeSpan.FromMilliseconds(250) };

    [Fact]
    [Trait("Tier", "Weekly")]
    public void The_checker_finds_the_lies_that_break_agreement()
    {
        var options = new CheckOptions { Properties = ["Agreement"] };
        var liar = new BenOrOptions(Coin: 0, Drift: 1, Inputs: [0, 1, 0], Liars: 1);
        var broken = ModelChecker.Check(BenOrScenario.Of(liar), options)["Agreement"];
        Assert.Equal(VerdictKind.Violated, broken.Kind);
        Assert.Contains(broken.Story!.Steps, step => $"{step}".Contains("lies to", StringComparison.Ordinal));
        Assert.Equal(VerdictKind.Holds, ModelChecker.Check(BenOrScenario.Of(liar with { Liars = 0 }), options)["Agreement"].Kind);
    }

    /// <summary>The same lies, whoever tells them; and with nobody who may, none.</summary>
    [Theory]
    [InlineData(0, VerdictKind.Holds)]
    [InlineData(1, VerdictKind.Violated)]
    [Trait("Tier", "Weekly")]
    public void Any_one_of_them_may_be_the_traitor(int most, VerdictKind expected)
    {
        var scenario = BenOrScenario.Of(new BenOrOptions(Coin: 0, Drift: 1, Inputs: [0, 1, 0])).WithTraitors<BenOrMessage>(most, BenOrLies.Any);
        Assert.Equal(expected, ModelChecker.Check(scenario, new CheckOptions { Properties = ["Agreement"] })["Agreement"].Kind);
        var runs = Simulator.RunMany(scenario, Short, Seeds.Of(100));
        Assert.Equal((most > 0, 0), (runs.Failed > 0, runs.Outside));
    }

    /// <summary>Silence is what the protocol is for.</summary>
    [Theory]
    [InlineData(Betrayal.Anything, true)]
    [InlineData(Betrayal.Silent, false)]
    [InlineData(Betrayal.TwoFaced, true)]
    [InlineData(Betrayal.Replaying, true)]
    [InlineData(Betrayal.Corrupting, true)]
    public void Every_strategy_but_silence_breaks_something_in_the_simulator(Betrayal betrayal, bool breaks)
    {
        var summary = Simulator.RunMany(BenOrScenario.Of(new BenOrOptions(Liars: 1, Betrayal: betrayal)), Short, Seeds.Of(100));
        if (Seeds.All)
        {
            Assert.Equal(breaks, summary.Failed > 0);
        }
    }

    [Fact]
    public void A_run_with_a_traitor_is_the_same_from_its_decisions()
    {
        var scenario = BenOrScenario.Of(new BenOrOptions(Liars: 1));
        foreach (var seed in Seeds.Of(10))
        {
            var drawn = Simulator.Run(scenario, Short with { Seed = seed, RecordDecisions = true });
            Assert.Equal(drawn.TraceHash, Simulator.Run(scenario, Short with { Seed = seed }).TraceHash);
            Assert.Equal(drawn.TraceHash, Simulator.Run(scenario, Short with { Seed = -1, Replay = drawn.Decisions }).TraceHash);
        }
    }

    /// <summary>What a node of the cluster does with a role: its messages, its disk and the changes of it go through the codec.</summary>
    [Fact]
    public void A_traitor_has_the_messages_and_the_disk_of_the_role_whose_place_it_takes()
    {
        var scenario = BenOrScenario.Of(new BenOrOptions(Inputs: [0, 1, 0], Liars: 1, Betrayal: Betrayal.Corrupting));
        var at = Address.Parse("n3/process");
        var (traitor, loyal) = (scenario.RoleAt(at), scenario.RoleAt(Address.Parse("n1/process")));
        var context = new TurnContext(at, new First(), () => default);
        var boot = traitor.Boot(traitor.EmptyDisk, context);
        var disk = traitor.DiskOf(boot.State);
        Assert.Equal(disk, traitor.ApplyDelta(traitor.EmptyDisk, traitor.WriteDelta(traitor.EmptyDisk, disk)));
        Assert.Equal(disk, loyal.ReadDisk(traitor.WriteDisk(disk)));
        var said = traitor.Expire(boot.State, ActorLab.Core.Timer.Fixed("begin", TimeSpan.Zero), context).Effects.OfType<Effect.Send>().ToList();
        Assert.Equal([new BenOrMessage.Report(1, 1), new BenOrMessage.Report(1, 1)], said.Select(send => send.Message)); // its input is 0
        var bytes = new System.Buffers.ArrayBufferWriter<byte>();
        traitor.WriteMessage(bytes, said[0].Message);
        Assert.Equal(said[0].Message, loyal.ReadMessage(bytes.WrittenSpan));
    }

    [Fact]
    public void A_signature_is_good_for_one_message_of_one_node()
    {
        var keys = new KeyRing([new NodeId("n1"), new NodeId("n2")], "test");
        var (vote, other) = (new BenOrMessage.Report(1, 0), new BenOrMessage.Report(1, 1));
        var signature = keys.SignerOf(new NodeId("n1")).Sign(vote);
        Assert.True(keys.Public.IsGood(new NodeId("n1"), new BenOrMessage.Report(1, 0), signature));
        Assert.False(keys.Public.IsGood(new NodeId("n1"), other, signature));
        Assert.False(keys.Public.IsGood(new NodeId("n2"), vote, signature));
        Assert.False(keys.Public.IsGood(new NodeId("n3"), vote, signature));
        Assert.False(keys.Public.IsGood(new NodeId("n1"), vote, "no signature"));
        Assert.False(keys.Public.IsGood(new NodeId("n1"), vote, null));
    }

    private sealed class First : IChoices
    {
        public int Next(int options) => 0;
    }
}
