namespace ActorLab.Applications;

/// <summary>Finds by bisection the step of a story after which other seeds can no longer avert the failure.</summary>
/// <param name="fails">Follows the run up to a time in microseconds, and goes on under a seed. The faults stay as they are.</param>
internal sealed class NoReturnSearch(Func<long, long, Task<bool>> fails)
{
    private readonly List<Fork> _forks = [];

    /// <param name="steps">The times of the story's lines, in order.</param>
    /// <param name="threads">How many runs go on at once.</param>
    /// <param name="over">No further time is tried after it.</param>
    /// <returns>Null if the time has run out.</returns>
    public async Task<NoReturn?> Among(IReadOnlyList<long> steps, int threads, CancellationToken over)
    {
        if (over.IsCancellationRequested)
        {
            return null;
        }

        // A step has begun within its microsecond, so the fork comes in the next one.
        List<long> times = [0, .. steps.Where(at => at > 0).Distinct().Select(at => at + 1)];
        var (open, doomed) = (0, await IsDoomed(0, threads).ConfigureAwait(false) ? 0 : times.Count);
        while (doomed - open > 1)
        {
            if (over.IsCancellationRequested)
            {
                return null;
            }

            var middle = (open + doomed) / 2;
            (open, doomed) = await IsDoomed(times[middle], threads).ConfigureAwait(false) ? (open, middle) : (middle, doomed);
        }

        return new NoReturn([.. _forks.OrderBy(fork => fork.At)]);
    }

    private async Task<bool> IsDoomed(long at, int threads)
    {
        var failed = 0;
        foreach (var seeds in Enumerable.Range(1, NoReturn.Seeds).Chunk(Math.Max(1, threads)))
        {
            failed += (await Task.WhenAll(seeds.Select(seed => fails(at, seed))).ConfigureAwait(false)).Count(didFail => didFail);
        }

        _forks.Add(new Fork(at, failed));
        return NoReturn.IsDoomed(_forks[^1]);
    }
}
