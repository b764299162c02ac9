using System.Collections.Concurrent;
using ActorLab.Cluster;

namespace ActorLab.Lab;

/// <summary>Keeps a <see cref="RunWatch"/> for each scenario. One that stops and starts on the same disks keeps its watch.</summary>
internal sealed class LiveJudge(LabContext lab, CancellationToken ended) : IDisposable
{
    /// <summary>Without a page the feeds are still read this often, so that a page that opens late finds no gap.</summary>
    private static readonly TimeSpan Unwatched = TimeSpan.FromMinutes(1);

    /// <summary>Between two slices of work, so that a judge that is behind leaves most of a core to the nodes.</summary>
    private static readonly TimeSpan Rest = TimeSpan.FromMilliseconds(500);

    private readonly Lock _lock = new();
    private readonly ConcurrentDictionary<string, RunWatch> _watches = new(StringComparer.Ordinal);

    /// <summary>Null before the first look at this run.</summary>
    public RunWatch? Find(ScenarioPlan plan) => _watches.GetValueOrDefault(plan.Name) is { } watch && watch.Plan.Run == plan.Run ? watch : null;

    /// <summary>Judges all that has happened up to now. Scenarios take turns, so that a busy one starves no other.</summary>
    /// <param name="isUrgent">Whether to work without rests, because a user waits.</param>
    public Task CatchUp(bool isUrgent = false) => Task.Run(
        async () =>
        {
            await (isUrgent ? lab.Machines.FetchTurns() : Task.CompletedTask).ConfigureAwait(false);
            var now = lab.Machines.Horizon;
            while (!Advance(now, isUrgent))
            {
                await Task.Delay(isUrgent ? TimeSpan.Zero : Rest, ended).ConfigureAwait(false);
            }
        },
        ended);

    public async Task KeepUp()
    {
        using var timer = new PeriodicTimer(Unwatched);
        while (await timer.WaitForNextTickAsync(ended).ConfigureAwait(false))
        {
            await CatchUp().ConfigureAwait(false);
        }
    }

    public void Dispose()
    {
        foreach (var watch in _watches.Values)
        {
            watch.Dispose();
        }
    }

    private bool Advance(long goal, bool isUrgent)
    {
        lock (_lock)
        {
            var isDone = true;
            foreach (var plan in lab.Board.Current.Scenarios)
            {
                isDone &= (Find(plan) ?? Begin(plan)).Advance(isUrgent) >= goal;
            }

            return isDone;
        }
    }

    private RunWatch Begin(ScenarioPlan plan)
    {
        _watches.GetValueOrDefault(plan.Name)?.Dispose();
        for (var run = 1; run < plan.Run; run++)
        {
            FeedFiles.Delete(lab.Folder.Feeds, plan with { Run = run });
        }

        return _watches[plan.Name] = new RunWatch(lab, plan);
    }
}
