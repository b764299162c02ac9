/// <summary>For <c>.ci/packages</c>: the simulated tests of xunit 3 pass, fail and are skipped as they should.</summary>
public sealed class SimulatedTests
{
    [SimulatedFact(runs: 3)]
    public Task An_hour_passes_in_virtual_time() => Task.Delay(TimeSpan.FromMinutes(59), TestContext.Current.CancellationToken);

    [SimulatedTheory(runs: 3)]
    [InlineData(1)]
    [InlineData(2)]
    public Task Each_row_runs_in_virtual_time(int tens) =>
        Task.Delay(TimeSpan.FromMinutes(10 * tens), TestContext.Current.CancellationToken);

    [SimulatedFact(runs: 30)]
    public async Task A_race_fails()
    {
        var order = new System.Collections.Concurrent.ConcurrentQueue<int>();
        await Task.WhenAll(Enumerable.Range(0, 3).Select(number => Task.Run(() => order.Enqueue(number))));
        Assert.Equal([0, 1, 2], order);
    }

    [SimulatedFact(Skip = "It must not run.")]
    public void A_skipped_test_is_not_simulated() => Assert.Fail("It ran.");
}
