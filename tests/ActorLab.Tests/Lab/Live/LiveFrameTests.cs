using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Live;

public sealed class LiveFrameTests
{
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
