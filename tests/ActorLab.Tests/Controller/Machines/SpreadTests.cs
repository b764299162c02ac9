using System.Text.Json;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;

namespace ActorLab.Tests.Machines;

public sealed class SpreadTests
{
    private static readonly SpreadResult Nothing = new(null, null);

    [Theory]
    [InlineData("raft", null)]
    [InlineData("raft", "docs/plans/rough-weather.json")]
    [InlineData("raft:skips-up-to-date-check", null)]
    [InlineData("ben-or", null)]
    public async Task Seeds_in_parts_add_up_to_the_summary_of_one_machine(string name, string? planFile)
    {
        var plan = planFile is null ? null : FaultJson.Read(await File.ReadAllTextAsync(Path.Combine(Architecture.Repository.Root, planFile)));
        var request = Request(name) with { Plan = plan, Time = TimeSpan.FromSeconds(plan is null ? 4 : 16) };
        var (scenario, options) = request.Build(AlgorithmIndex.Known);
        var parts = new SimulationSummary(scenario, options);
        foreach (var (skip, count) in new[] { (1, 2), (0, 1) })
        {
            parts.Add(OverTheWire(await OverTheWire(new SpreadJob(SeedRange.Of(request, skip, count)))
                .Run(AlgorithmIndex.Known, CancellationToken.None)).Runs!);
        }

        var whole = Simulator.RunMany(scenario, options, [0, 1, 2]);
        Assert.Equivalent(whole.ToPart(), parts.ToPart(), strict: true);
        Assert.Equal(whole.Estimates, parts.Estimates);
    }

    [Fact]
    public async Task The_jobs_of_a_lost_machine_are_done_once_by_the_others()
    {
        var (done, lost) = (new List<long>(), new List<string>());
        var restIsDone = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        var doomed = new SpreadWorker("doomed", 2, async (_, _) =>
        {
            await restIsDone.Task;
            throw new MachineSilent(new IOException());
        });
        var steady = new SpreadWorker("steady", 1, (job, _) =>
        {
            done.AddRange(Enumerable.Range(0, job.Seeds!.Count).Select(i => job.Seeds.Request.Seed + i));
            if (done.Count == 998)
            {
                restIsDone.SetResult();
            }

            return Task.FromResult(Nothing);
        });

        var sharing = new WorkSharing(Seeds(1_000), lost.Add);
        await Share(sharing, CancellationToken.None, doomed, steady);

        Assert.Equal(Enumerable.Range(0, 1_000).Select(seed => (long)seed), done.Order());
        Assert.Equal(["doomed"], lost);
        Assert.Equal(KeyValuePair.Create("steady", 1_000), Assert.Single(sharing.Shares));
    }

    [Fact]
    public void A_stalled_range_is_repeated_and_counts_once()
    {
        var queue = new WorkQueue(1, patience: TimeSpan.Zero);
        var range = queue.Take(1)!.Value;
        Assert.Equal(range, queue.Take(1)!.Value);
        Assert.True(queue.Finish(range));
        Assert.False(queue.Finish(range));
        queue.GiveBack(range);
        Assert.True(queue.IsDone);
    }

    [Fact]
    public async Task An_interruption_counts_the_runs_that_were_under_way()
    {
        using var stop = new CancellationTokenSource();
        var sharing = new WorkSharing(Seeds(100), Assert.Fail);
        var running = Share(sharing, stop.Token, new SpreadWorker("slow", 3, (_, stopped) => new TaskCompletionSource<SpreadResult>().Task.WaitAsync(stopped)));
        await stop.CancelAsync();
        await running;
        Assert.Equal(3, sharing.Interrupted);
    }

    [Fact]
    public Task A_job_that_throws_ends_the_work_with_its_error() => Assert.ThrowsAsync<FormatException>(() =>
        Share(new WorkSharing(Seeds(100), Assert.Fail), CancellationToken.None, new SpreadWorker("here", 2, (_, _) => throw new FormatException())));

    private static Task Share(WorkSharing sharing, CancellationToken stopped, params IReadOnlyList<SpreadWorker> workers) =>
        sharing.Run(_ => Task.FromResult(workers), stopped).WaitAsync(TimeSpan.FromMinutes(2), CancellationToken.None);

    private static SimulationRequest Request(string name) => new(name, new Dictionary<string, int>(), 0, TimeSpan.FromSeconds(1), TimeSpan.Zero, "all", null);

    private static SpreadWork Seeds(int count) => new(count, 50, (first, size) => new SpreadJob(SeedRange.Of(Request("raft"), first, size)), (_, _) => { });

    private static T OverTheWire<T>(T value) => JsonSerializer.Deserialize<T>(JsonSerializer.Serialize(value, JsonCalls.Options), JsonCalls.Options)!;
}
