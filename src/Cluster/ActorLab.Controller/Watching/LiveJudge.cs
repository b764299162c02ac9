using System.Collections.Concurrent;
using ActorLab.Cluster;

namespace ActorLab.Controller;

/// <summary>Keeps a <see cref="RunWatch"/> for each scenario. One that stops and starts on the same disks keeps its watch.</summary>
public sealed class LiveJudge(
    ScenarioBoard board, DataFolder folder, LabMachines machines, Supervisor supervisor, Func<ScenarioPlan, WatchedRun> describe,
    CancellationToken ended) : IDisposable
{
    /// <summary>Without a page the feeds are still read this often, so that a page that opens late finds no gap.</summary>
    private static readonly TimeSpan Unwatched = TimeSpan.FromMinutes(1);

    /// <summary>Between two slices of work, so that a judge that is behind leaves most of a core to the nodes.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(500);

    private readonly ConcurrentDictionary<string, Lock> _locks = new(StringComparer.Ordinal);
    private readonly ConcurrentDictionary<string, RunWatch> _watches = new(StringComparer.Ordinal);

    /// <summary>False if the nodes record no turns, so that there is nothing to judge.</summary>
    public bool HasTurns { get; init; } = true;

    /// <summary>Null before the first look at this run.</summary>
    public RunWatch? Find(ScenarioPlan plan) => _watches.GetValueOrDefault(plan.Name) is { } watch && watch.Plan.Run == plan.Run ? watch : null;

    /// <summary>Judges all that has happened up to now. Scenarios take turns, so that a busy one starves no other.</summary>
    /// <param name="awaited">The one scenario that a user waits for, which is judged without rests; null for all.</param>
    public Task CatchUp(string? awaited = null) => Task.Run(
        async () =>
        {
            var isUrgent = awaited is not null;
            await (isUrgent ? machines.FetchTurns() : Task.CompletedTask).ConfigureAwait(false);
            var now = machines.Horizon;
            while (!Advance(now, awaited))
            {
                await Task.Delay(isUrgent ? TimeSpan.Zero : Rest, ended).ConfigureAwait(false);
            }
        },
        ended);

    public async Task KeepUp()
    {
        using var timer = new PeriodicTimer(Unwatched);
        var collectedAt = 0L;
        while (await timer.WaitForNextTickAsync(ended).ConfigureAwait(false))
        {
            await CatchUp().ConfigureAwait(false);

            // Recent turns live long enough to reach the old generation, where .NET would let hundreds of megabytes of them pile up.
            var followed = _watches.Values.Sum(watch => watch.Recent.Added);
            if (Math.Abs(followed - collectedAt) > RecentTurns.MaxTurns / 2)
            {
                collectedAt = followed;
                GC.Collect(2, GCCollectionMode.Aggressive, blocking: true, compacting: true);
            }
        }
    }

    public void Dispose()
    {
        foreach (var watch in _watches.Values)
        {
            watch.Dispose();
        }
    }

    private bool Advance(long goal, string? awaited)
    {
        var isDone = true;
        foreach (var name in board.Current.Scenarios.Select(plan => plan.Name)
            .Where(name => HasTurns && (awaited is null || name == awaited)))
        {
            // A lock for each scenario, so that nobody waits for the slice of another.
            lock (_locks.GetOrAdd(name, _ => new Lock()))
            {
                isDone &= board.Current.Scenarios.FirstOrDefault(plan => plan.Name == name) is not { } plan
                    || (Find(plan) ?? Begin(plan)).Advance(isUrgent: awaited is not null) >= goal;
            }
        }

        return isDone;
    }

    private RunWatch Begin(ScenarioPlan plan)
    {
        _watches.GetValueOrDefault(plan.Name)?.Dispose();
        for (var run = 1; run < plan.Run; run++)
        {
            FeedFiles.Delete(folder.Feeds, plan with { Run = run });
        }

        return _watches[plan.Name] = new RunWatch(describe(plan), new TurnSource(folder.Feeds, machines, supervisor));
    }
}
