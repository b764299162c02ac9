using ActorLab.Simulation;

namespace ActorLab.Tests.Simulation;

/// <summary>The counts of a schedule in words.</summary>
public sealed class ScheduleSizeTests
{
    [Fact]
    public void It_never_says_0_faults_if_messages_are_lost_or_arrive_twice()
    {
        var size = new ScheduleSize(5, 0, 17, TimeSpan.FromSeconds(1));
        Assert.Equal("5 operations, 0 faults, 17 messages in 1.000 s", $"{size}");
        Assert.Equal("5 operations, 17 messages that arrive in 1.000 s", $"{size with { OthersAreLost = true }}");
        Assert.Equal("5 operations, 16 messages, 1 of them twice in 1.000 s", $"{size with { Repeats = 1 }}");
        Assert.Equal("5 operations, 1 message twice in 1.000 s", $"{size with { Messages = 1, Repeats = 1 }}");
        Assert.Equal("5 operations, 2 faults, 16 messages that arrive, 1 of them twice in 1.000 s", $"{size with { Faults = 2, Repeats = 1, OthersAreLost = true }}");
        Assert.Equal("0 operations, 0 messages that arrive", $"{new Decisions()}");
        Assert.Equal("0 operations, 0 faults, 0 messages", $"{new Decisions { OthersArrive = true }}");
    }
}
