using ActorLab.Controller;

namespace ActorLab.Applications;

/// <summary>Shares work between this machine and those that have joined a lab. The unit names one piece of it, for messages.</summary>
public delegate Task ShareWork(SpreadWork work, string unit, SpreadWorker here, CancellationToken stopped);

/// <summary>What a <see cref="SeedLoop"/> does with each seed.</summary>
internal interface ISeedWork
{
    /// <summary>Runs a seed on this machine, and keeps the result. Calls come from several threads.</summary>
    /// <returns>Whether the search goes on.</returns>
    Task<bool> RunHere(long seed);

    /// <summary>Describes consecutive seeds for a joined machine.</summary>
    AppSeeds Describe(long first, int count);

    /// <summary>Keeps the record of a seed that a joined machine has run.</summary>
    /// <returns>Whether the search goes on.</returns>
    bool RanElsewhere(TestRecord record);
}

/// <summary>Hands consecutive seeds to the threads of this machine, and to joined machines.</summary>
/// <param name="threads">How many runs go on here at once.</param>
/// <param name="spread">Null to use only this machine.</param>
internal sealed class SeedLoop(int threads, ShareWork? spread)
{
    public const int MaxSeedsPerJob = 500;

    /// <summary>
    /// Returns when all seeds have run, when the work says that it is enough, or after Ctrl-C. A run that is under way when another one
    /// ends the search is finished, because its warm worker is wanted for the shrinking.
    /// </summary>
    public async Task Run(long first, int count, ISeedWork work, CancellationToken stopped)
    {
        if (count <= 0)
        {
            return;
        }

        using var enough = CancellationTokenSource.CreateLinkedTokenSource(stopped);

        // Describing seeds takes the fingerprint of the build, which only other machines need.
        AppSeeds SeedsOf(long from, int seeds) => spread is null ? new("", "", from, seeds) : work.Describe(from, seeds);
        var shared = new SpreadWork(count, MaxSeedsPerJob, (offset, seeds) => new SpreadJob(App: SeedsOf(first + offset, seeds)), Collect);
        var here = new SpreadWorker(MachineIdentity.ConsoleName, Math.Min(threads, count), RunHere);
        if (spread is not null)
        {
            await spread(shared, "run", here, enough.Token).ConfigureAwait(false);
        }
        else
        {
            var alone = Task.FromResult<IReadOnlyList<SpreadWorker>>([here]);
            await new WorkSharing(shared, lost: _ => { }).Run(_ => alone, enough.Token).ConfigureAwait(false);
        }

        async Task<SpreadResult> RunHere(SpreadJob job, CancellationToken over)
        {
            over.ThrowIfCancellationRequested();
            for (var offset = 0; offset < job.App!.Count && !over.IsCancellationRequested; offset++)
            {
                if (!await work.RunHere(job.App.First + offset).ConfigureAwait(false))
                {
                    await enough.CancelAsync().ConfigureAwait(false);
                }
            }

            return new SpreadResult(null, null) { AppRuns = [] }; // the work has kept them already
        }

        void Collect(int offset, SpreadResult result)
        {
            foreach (var record in result.AppRuns!.Select(RecordJson.Parse))
            {
                if (!work.RanElsewhere(record))
                {
                    enough.Cancel();
                }
            }
        }
    }
}
