using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Clocks;

/// <summary>Commit wait gives external consistency exactly as long as clocks are no further off than the roles believe.</summary>
public sealed class CommitWaitTests
{
    private const int Ticks = 6;

    public static TheoryData<string, PhysicalClocks, bool, bool> Cases() => new()
    {
        { "within the bound", new PhysicalClocks(Ticks, Error: 1), true, true },
        { "right clocks need no wait", new PhysicalClocks(Ticks, Error: 1, Off: 0), false, true },
        { "without the wait", new PhysicalClocks(Ticks, Error: 1), false, false },
        { "beyond the bound", new PhysicalClocks(Ticks, Error: 1, Off: 3), true, false },
    };

    [Theory]
    [MemberData(nameof(Cases))]
    public void The_checker_finds_when_external_consistency_breaks(string when, PhysicalClocks clocks, bool waits, bool holds)
    {
        var scenario = CommitWait.Of(clocks, waits);
        var result = ModelChecker.Check(scenario);
        Assert.Null(result.Failure);
        Assert.True(holds ? result.Passed : result["External Consistency"].Kind == VerdictKind.Violated, $"{when}: {result.Counterexample}");
        if (result.Counterexample is { } story)
        {
            Assert.Null(ModelChecker.Replay(scenario, story.Ordinals).WhyNot(result["External Consistency"].Property));
        }
    }

    [Fact]
    public void A_story_shows_how_time_passes_and_what_clocks_say()
    {
        const string expected = """
              1 n2/leader is asked for Commit
                  reads its clock: -1 to 1 ms, when it is 0 ms
                  Stamp: null -> 1000
                  starts timer look
              2 n1/leader is asked for Commit
                  reads its clock: -1 to 1 ms, when it is 0 ms
                  Stamp: null -> 1000
                  starts timer look
              3 time passes: it is 1 ms
              4 time passes: it is 2 ms
              5 time passes: it is 3 ms
              6 n2/leader: timer look expires
                  reads its clock: 2 to 4 ms, when it is 3 ms
                  IsVisible: false -> true
              7 n1/leader: timer look expires
                  reads its clock: 2 to 4 ms, when it is 3 ms
                  IsVisible: false -> true

            """;
        var scenario = CommitWait.Of(new PhysicalClocks(Ticks, Error: 1, Off: 0));
        var story = ModelChecker.Check(scenario)["Both"].Story!;
        Assert.Equal(expected, $"{story}");
        Assert.Equal(expected, $"{ModelChecker.Replay(scenario, story.Ordinals)}");

        var picture = StoryPicture.Of("commit-wait", scenario, story, null, null);
        Assert.Equal(
            ["time passes: it is 1 ms", "time passes: it is 2 ms", "time passes: it is 3 ms"],
            picture.Events.Where(one => one.Trace is { Kind: TraceKind.Note, Cause: < 0 }).Select(one => one.Trace.Text));
        Assert.Equal(4, picture.Events.Count(one => one.Trace.Text.StartsWith("reads its clock", StringComparison.Ordinal)));
    }

    [Theory]
    [MemberData(nameof(Cases))]
    public void The_simulator_finds_the_same(string when, PhysicalClocks clocks, bool waits, bool holds)
    {
        // As long as a few errors of the clocks, so that the transactions come close to each other.
        var options = new SimulationOptions { VirtualTime = TimeSpan.FromMilliseconds(8) };
        var summary = Simulator.RunMany(CommitWait.Of(clocks, waits), options, Seeds.Of(2_000));
        Assert.True(holds == (summary.Failed == 0), $"{when}: {summary}");
    }
}
