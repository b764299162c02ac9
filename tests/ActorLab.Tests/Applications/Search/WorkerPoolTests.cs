using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Applications;

public sealed class WorkerPoolTests : IDisposable
{
    private static readonly StormJob Job = new(1, new StormOptions("none"));

    private readonly FakeWorkers _workers = new(new Subject.Cluster());

    public WorkerPoolTests() => _workers.OnStorm = (job, worker) => new(FakeWorkers.Held(job, hash: $"worker {worker.Number}"));

    public void Dispose() => _workers.Dispose();

    [Fact]
    public async Task A_job_goes_to_the_worker_with_the_most_runs_unless_it_needs_a_fresh_one()
    {
        using var pool = new WorkerPool(_workers);
        StormOutcome[] outcomes =
        [
            await pool.Do(Job, default), await pool.Do(Job, default), await pool.DoFresh(Job, default), await pool.Do(Job, default),
        ];
        Assert.Equal(["worker 1", "worker 1", "worker 2", "worker 1"], outcomes.Select(one => one.Record.TraceHash));
    }

    [Fact]
    public async Task A_run_is_checked_in_another_worker_which_is_started_only_if_none_is_idle()
    {
        using var pool = new WorkerPool(_workers);
        var first = await pool.Do(Job, default);
        var second = await pool.DoApartFrom(first, Job, default);
        var third = await pool.DoApartFrom(second, Job, default);
        Assert.Equal(["worker 1", "worker 2", "worker 1"], new[] { first, second, third }.Select(one => one.Record.TraceHash));
    }

    [Fact]
    public async Task A_worker_that_has_died_is_not_used_again()
    {
        using var pool = new WorkerPool(_workers);
        _workers.OnStorm = (job, worker) => worker.Number == 1 ? throw new CannotSimulate("It died.") : new(FakeWorkers.Held(job));
        await Assert.ThrowsAsync<CannotSimulate>(() => pool.Do(Job, default));
        await pool.Do(Job, default);
        Assert.Equal((2, 1), (_workers.Started, _workers.Running));
    }

    [Fact]
    public async Task Its_end_ends_an_idle_worker_and_one_that_is_still_busy()
    {
        var pool = new WorkerPool(_workers);
        _workers.OnStorm = (job, _) => new(FakeWorkers.Held(job));
        await pool.DoFresh(Job, default);
        await pool.DoFresh(Job, default);
        _workers.OnStorm = (job, _) =>
        {
            pool.Dispose();
            return new(FakeWorkers.Held(job));
        };
        await pool.Do(Job, default);
        Assert.Equal((2, 0), (_workers.Started, _workers.Running));
    }
}
