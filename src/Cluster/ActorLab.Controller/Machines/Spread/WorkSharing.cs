using System.Diagnostics;

namespace ActorLab.Controller;

/// <summary>A machine that does jobs. One that is lost throws <see cref="MachineSilent"/>.</summary>
public sealed record SpreadWorker(string Name, int Cores, Func<SpreadJob, CancellationToken, Task<SpreadResult>> Run);

/// <summary>Work that can be cut into ranges of items.</summary>
/// <param name="Count">How many items.</param>
/// <param name="MaxPerJob">How many of them one job may hold.</param>
/// <param name="JobOf">From the first item and the number of items.</param>
/// <param name="Collect">Gets the first item and the result of each finished job, one call at a time.</param>
public sealed record SpreadWork(int Count, int MaxPerJob, Func<int, int, SpreadJob> JobOf, Action<int, SpreadResult> Collect)
{
    /// <summary>A job uses all cores of its machine, rather than one.</summary>
    public bool UsesAllCores { get; init; }
}

/// <summary>
/// Shares work by pulling: a core takes its next job when it has finished the last, so faster machines do more. The jobs of a
/// lost machine go to the others, and a machine that joins or returns takes part from then on.
/// </summary>
public sealed class WorkSharing(SpreadWork work, Action<string> lost)
{
    private static readonly TimeSpan JobTime = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan LookEach = TimeSpan.FromSeconds(1);
    private static readonly TimeSpan IdlePause = TimeSpan.FromMilliseconds(20);

    private readonly Lock _lock = new();
    private readonly WorkQueue _queue = new(work.Count, patience: 60 * JobTime);
    private readonly HashSet<string> _lost = [];
    private readonly SortedDictionary<string, int> _shares = new(StringComparer.Ordinal);

    /// <summary>How many items each machine finished.</summary>
    public IReadOnlyDictionary<string, int> Shares => _shares;

    /// <summary>How many items were under way when the work was stopped.</summary>
    public int Interrupted => _queue.InFlight;

    /// <summary>Returns when all is done or it is stopped.</summary>
    /// <param name="workers">Who is there now.</param>
    /// <param name="stopped">Ends it early.</param>
    public async Task Run(Func<CancellationToken, Task<IReadOnlyList<SpreadWorker>>> workers, CancellationToken stopped)
    {
        using var ended = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        var lanes = new Dictionary<(string Machine, int Core), Task>();
        try
        {
            while (true)
            {
                foreach (var worker in await workers(ended.Token).ConfigureAwait(false))
                {
                    foreach (var lane in Enumerable.Range(0, work.UsesAllCores ? 1 : worker.Cores).Select(core => (worker.Name, core)))
                    {
                        lanes[lane] = lanes.GetValueOrDefault(lane) is { IsCompletedSuccessfully: false } busy ? busy : Lane(worker, ended);
                    }
                }

                await Task.Delay(LookEach, ended.Token).ConfigureAwait(false);
            }
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            await Task.WhenAll(lanes.Values).ConfigureAwait(false);
        }
    }

    /// <summary>A lane that ends for any reason but the loss of its machine ends all others.</summary>
    private async Task Lane(SpreadWorker worker, CancellationTokenSource ended)
    {
        var isLost = false;
        try
        {
            await Pull(worker, ended.Token).ConfigureAwait(false);
        }
        catch (MachineSilent)
        {
            isLost = true;
        }
        catch (OperationCanceledException) when (ended.IsCancellationRequested)
        {
            // Done, or interrupted.
        }
        finally
        {
            await (isLost ? Task.CompletedTask : ended.CancelAsync()).ConfigureAwait(false);
        }
    }

    private async Task Pull(SpreadWorker worker, CancellationToken stopped)
    {
        for (var size = 1; !_queue.IsDone;)
        {
            if (_queue.Take(size) is not { } range)
            {
                await Task.Delay(IdlePause, stopped).ConfigureAwait(false); // another machine may yet give a job back
                continue;
            }

            var began = Stopwatch.GetTimestamp();
            await Do(worker, range, stopped).ConfigureAwait(false);
            size = (int)Math.Clamp(range.Count * Math.Min(4, JobTime / Stopwatch.GetElapsedTime(began)), 1, work.MaxPerJob);
        }
    }

    private async Task Do(SpreadWorker worker, (int First, int Count) range, CancellationToken stopped)
    {
        try
        {
            var result = await worker.Run(work.JobOf(range.First, range.Count), stopped).ConfigureAwait(false);
            if (!_queue.Finish(range))
            {
                return;
            }

            lock (_lock)
            {
                work.Collect(range.First, result);
                _shares[worker.Name] = _shares.GetValueOrDefault(worker.Name) + range.Count;
                _lost.Remove(worker.Name);
            }
        }
        catch (MachineSilent)
        {
            _queue.GiveBack(range);
            lock (_lock)
            {
                if (_lost.Add(worker.Name))
                {
                    lost(worker.Name);
                }
            }

            throw;
        }
    }
}
