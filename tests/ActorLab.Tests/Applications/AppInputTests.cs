using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Workbench;
using CsCheck;
using Google.Protobuf;

namespace ActorLab.Tests.Applications;

/// <summary>What the lab reads from users, applications and their peers.</summary>
public sealed class AppInputTests
{
    private static readonly Set<NodeId> Nodes = NodeId.Range(3).ToSet();
    private static readonly TimeSpan Patience = TimeSpan.FromSeconds(10);

    [Theory]
    [InlineData("src/Web", "src/Web", null, null, "")]
    [InlineData("src/Web:2:front,api", "src/Web", null, 2, "front api")]
    [InlineData(@"C:\shop\Web.csproj:3", @"C:\shop\Web.csproj", null, 3, "")]
    [InlineData("tests.dll#Shop.Tests+Views", "tests.dll", "Shop.Tests+Views", null, "")]
    public void An_app_is_a_path_with_a_type_a_count_and_roles(string text, string path, string? type, int? count, string roles)
    {
        var app = Application.Split(text);
        Assert.Equal((path, type, count, roles), (app.Path, app.Type, app.Count, string.Join(' ', app.Roles)));
    }

    [Theory]
    [InlineData("--", "n1 n2")]
    [InlineData("s--", "n2 n1 n3")]
    [InlineData("-s", "n1 n2")]
    [InlineData("-----", "n1 n2 n3")]
    public void Own_seeds_keep_their_order_and_the_node_its_place(string seeds, string expected) => Assert.Equal(
        expected, string.Join(' ', ClusterOverrides.InOwnOrder([.. seeds.Select(seed => seed == 's')], "n2", ["n1", "n2", "n3"])));

    [Theory]
    [InlineData(
        "SBR took decision Akka.Cluster.SBR.DownReachable and is downing [akka.tcp://s@127.0.0.1:1] including myself, , [2] unreachable "
            + "of [3] members, full reachability status: []",
        "n1 cannot reach all members; its own side gives way, so it downs n1")]
    [InlineData(
        "Cluster Node [akka.tcp://s@127.0.0.1:1] - Leader is auto-downing unreachable node [akka.tcp://s@127.0.0.1:3]",
        "n1 downs n3 by auto-down, whatever the other side does")]
    [InlineData("SBR is downing [akka.tcp://s@127.0.0.1:3]", null)]
    public void A_decision_is_told_in_words(string line, string? sentence) =>
        Assert.Equal(sentence, ResolverWords.Read("n1", 0, line, port => $"n{port}")?.Sentence);

    [Fact]
    public void Any_bytes_are_a_handshake_or_not()
    {
        Assert.Equal(300, AkkaPackets.OriginPort(ByteString.CopyFrom([0x12, 9, 8, 1, 0x12, 5, 0x0A, 3, 0x18, 0xAC, 2])));
        Gen.Byte[0, 0x1A].Array[0, 12]
            .Sample(bytes => _ = AkkaPackets.OriginPort(ByteString.CopyFrom(bytes)), seed: "0000000000001", iter: 5_000);
    }

    [Fact]
    public void A_seed_gives_one_plan_with_every_kind_of_fault()
    {
        var time = TimeSpan.FromMinutes(20);
        var all = FaultList.Parse("all", FaultHosts.ApplicationProcesses);
        FaultPlan Draw(long seed) => FaultPlanner.Draw(all, AppFaults.PaceFor(time, Patience), Nodes, seed, time);
        Assert.Equal(Draw(1), Draw(1));
        Assert.NotEqual(Draw(1), Draw(2));
        var actions = Draw(1).Schedule.Select(fault => fault.Action).ToList();
        Assert.Superset(
            new HashSet<string> { "Crash", "Pause", "Cut", "Slow", "Journal", "CrashAtWrite" },
            actions.Select(action => action.GetType().Name).ToHashSet());
        Assert.Contains(actions, action => action is FaultAction.Journal { Fails: true });
        Assert.Equal(Draw(1).Schedule, FaultJson.Read(System.Text.Json.JsonSerializer.Serialize(Draw(1), FaultJson.Options)).Schedule);
    }

    [Theory]
    [InlineData("clock", "share this machine's clock")]
    [InlineData("duplicate", "only delay or drop packets")]
    [InlineData("journal=often", "needs the mean time")]
    [InlineData("journal.slw", "Did you mean journal.slow")]
    public void A_fault_that_cannot_strike_is_refused(string faults, string words) => Assert.Contains(
        words, Assert.Throws<BadInput>(() => FaultList.Parse(faults, FaultHosts.ApplicationProcesses)).Message, StringComparison.Ordinal);
}
