using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Tests.Applications;

public sealed class ScheduleShrinkerTests
{
    private static readonly StepName[] Steps = [.. Enumerable.Range(0, 40).Select(number => new StepName("lane", number, 0))];

    private static readonly Departure[] Whole =
    [
        .. Steps[..20].Select(step => new Departure(DepartureKind.Wait, step) { Until = Steps[^1] }),
        .. Steps[20..30].Select(step => new Departure(DepartureKind.Stall, step) { Time = TimeSpan.FromMilliseconds(250) }),
    ];

    [Fact]
    public async Task A_stall_is_cut_to_the_time_that_it_needs()
    {
        var only = Assert.Single((await Shrink(one => one.Step == Steps[25] && one.Time.TotalMilliseconds >= 73)).Smallest);
        Assert.Equal((Steps[25], 73), (only.Step, only.Time.TotalMilliseconds));
    }

    [Fact]
    public async Task A_stall_that_only_changes_the_order_becomes_a_wait() =>
        Assert.Equal(DepartureKind.Wait, Assert.Single((await Shrink(one => one.Step == Steps[25])).Smallest).Kind);

    [Fact]
    public async Task A_wait_ends_at_the_step_that_must_go_first()
    {
        var shrinker = await Shrink(one => one.Step == Steps[7] && !(one.Until?.Number < 33));
        Assert.Equal(Steps[33], Assert.Single(shrinker.Smallest).Until);
        Assert.Equal(Steps[32], Assert.Single(shrinker.Nearest).Until);
    }

    private static async Task<ScheduleShrinker> Shrink(Func<Departure, bool> breaks)
    {
        var shrinker = new ScheduleShrinker(Whole, Run, outcome => outcome.Failure is not null);
        await shrinker.Shrink(CancellationToken.None);
        Assert.True(shrinker.IsMinimal);
        return shrinker;

        Task<TestOutcome> Run(Departure[] departures, bool recordsTrace) => Task.FromResult(
            new TestOutcome(TestRecord.NotMade("test", 1, "", ""))
            {
                Failure = departures.Any(breaks) ? "it" : null,
                Traced = [.. departures.Where(_ => recordsTrace).Select(one => new TracedDeparture(one, "", "", Steps[30..]))],
            });
    }
}
