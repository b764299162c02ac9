using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Tests.Runs;

public sealed class PlanShrinkerTests
{
    private static readonly PlanShrinker.Trial Twenty = new(
        FaultPlan.None with
        {
            Schedule = [.. Enumerable.Range(1, 20).Select(i => new ScriptedFault(TimeSpan.FromSeconds(2 * i), new FaultAction.Lose(i / 100.0)))],
        },
        TimeSpan.FromMinutes(1));

    [Theory]
    [InlineData(new int[0])]
    [InlineData(new[] { 13 })]
    [InlineData(new[] { 4, 15 })]
    [InlineData(new[] { 1, 9, 10, 20 })]
    public async Task Only_the_faults_that_the_failure_needs_remain(int[] needed)
    {
        var found = await PlanShrinker.Find(Twenty, null, trial => Task.FromResult(!needed.Except(NumbersOf(trial)).Any()), CancellationToken.None);

        Assert.Equal(needed, NumbersOf(found!));
    }

    [Fact]
    public async Task What_came_after_the_failure_and_the_idle_time_before_it_are_cut()
    {
        var found = await PlanShrinker.Find(Twenty, TimeSpan.FromSeconds(21), trial =>
        {
            Assert.DoesNotContain(11, NumbersOf(trial));
            return Task.FromResult(NumbersOf(trial).Contains(10));
        }, CancellationToken.None);

        Assert.Equal((TimeSpan.FromSeconds(3), TimeSpan.FromSeconds(7)), (Assert.Single(found!.Plan.Schedule).At, found.Time));
    }

    [Fact]
    public async Task A_failure_that_does_not_recur_gives_nothing() =>
        Assert.Null(await PlanShrinker.Find(Twenty, null, _ => Task.FromResult(false), CancellationToken.None));

    private static IEnumerable<int> NumbersOf(PlanShrinker.Trial trial) =>
        trial.Plan.Schedule.Select(fault => (int)Math.Round(((FaultAction.Lose)fault.Action).Probability * 100));
}
