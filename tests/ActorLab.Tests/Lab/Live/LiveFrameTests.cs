using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Live;

public sealed class LiveFrameTests
{
    /// <summary>The released feed was the serializer's JSON of the controller's own records.</summary>
    [Fact]
    public void A_frame_has_every_field_of_the_released_feed()
    {
        var message = new SlowMessage(new MessageKey("n1/a", 7), "n2/b", "Ping", "text") { LostTo = "a cut", Delay = 3, Label = "ping" };
        var step = new SlowStep(4, 5, new ToldTurn("n1/a", "what", "why", "sends", Highlight.Election("leads")));
        var time = new TimeState(1, 20, "election", [new(9, message, 2, 6)], [new("n1/a", "retry", 8, 10)], [step]);
        var verdict = new LiveVerdict("Name", "claim", RunVerdict.NotReached, 1, "sentence") { NeedsFreshStart = true };
        var period = new Period(1, 2, new OperationCounts(3, 4, 5, 6.5, 7.5));
        var seen = new SeenMessage("n2", "Ping", true, 1) { FromRole = "a", ToRole = "b" };
        var row = new GlimpseRow("log", [new StateCell("1", 2)], 3, "note", true);

        var released = JsonSerializer.SerializeToNode(new object[] { time, verdict, period, seen, row }, OutputJson.Options);
        object[] parts = [time.ToFrame(), verdict.ToFrame(), period.ToFrame(), seen.ToFrame(), row.ToFrame()];

        released![0]!["flights"]![0]!["waitsForDisk"] = false;
        Assert.True(JsonNode.DeepEquals(released, JsonNode.Parse(FrameJson.Of(parts))), $"{released}\n{FrameJson.Of(parts)}");
    }

    [Fact]
    public void Decisions_under_load_push_out_neither_faults_nor_elections()
    {
        var events = new LiveEvents();
        DatedFault[] faults = [new(1, new FaultAction.Heal()), new(10, new FaultAction.Crash(new NodeId("n1")))];
        events.Add(11, "raft", "n2", Highlight.Election("leads term 2"));
        for (var at = 12; at <= 500; at++)
        {
            events.Add(at, $"scenario {at % 5}", "n2", Highlight.Decision("commits"));
        }

        var shown = events.Since(5, faults).ToList();

        Assert.Equal((30, 500), (shown.Count, shown[0].At));
        Assert.Equal([new(11, "election", "n2 leads term 2", "raft"), new EventFrame(10, "fault", "n1 goes down")], shown[^2..]);
        Assert.Empty(events.Since(501, faults));
    }

    [Fact]
    public void Every_built_in_role_has_its_source_and_no_other_has()
    {
        var roles = typeof(ActorLab.Algorithms.Raft.RaftAlgorithm).Assembly.GetTypes()
            .Where(type => type.IsClass && type.GetInterfaces().Any(face => face.Name == typeof(IRole<,,>).Name)).ToList();

        Assert.NotEmpty(roles);
        Assert.All(roles, role => Assert.Contains($"class {MessageNames.NameOf(role)}", RoleSources.Of(role), StringComparison.Ordinal));
        Assert.Null(RoleSources.Of(typeof(LiveFrameTests)));
    }
}
