using ActorLab.Agent;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Stories;

public sealed class RunRecordingTests
{
    [Fact]
    public void A_kill_that_comes_after_the_end_of_all_faults_says_why()
    {
        var recording = new RunRecording(isFull: false);
        var kill = new AgentEvent(0, AgentEventKind.Killed, "", "before a write was stored");

        recording.Hear("n1", kill);
        recording.Heals(isAnyInForce: true);
        recording.Hear("n2", kill);

        string[] expected =
        [
            "n1 is about to be killed before a write was stored",
            "all faults end",
            "n2 is about to be killed before a write was stored, because that write began before the faults ended",
        ];
        Assert.Equal(expected, recording.Events.Select(one => $"{one.What}"));
    }
}
