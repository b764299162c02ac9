using System.Diagnostics;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>Seeds that have run one after the other in one new worker, for a benchmark.</summary>
/// <param name="Records">In the order in which they ran.</param>
/// <param name="First">The time until the first verdict.</param>
/// <param name="Heap">The worker's live bytes after half of the seeds, and after all.</param>
public sealed record SeedPass(List<TestRecord> Records, TimeSpan First, List<long> Heap)
{
    /// <exception cref="CommandFailed">A run has cost the worker.</exception>
    public static async Task<SeedPass> Of(IWorkerSource source, List<int> seeds, CancellationToken stopped)
    {
        var watch = Stopwatch.StartNew();
        var pass = new SeedPass([], default, []);
        using var worker = source.Start();
        foreach (var (place, seed) in seeds.Index())
        {
            var measuresHeap = place == seeds.Count / 2 || place == seeds.Count - 1;
            var outcome = await Run(seed, measuresHeap ? Inspection.Heap : Inspection.None).ConfigureAwait(false);
            if (outcome is { IsLast: true, Record.Verdict: VerdictKind.Undecided })
            {
                throw new CommandFailed(outcome.Record.Sentence);
            }

            pass.Records.Add(outcome.Record);
            if (place == 0)
            {
                pass = pass with { First = watch.Elapsed };
            }

            if (measuresHeap)
            {
                pass.Heap.Add(outcome.HeapBytes);
            }
        }

        return pass;

        async Task<RunOutcome> Run(int seed, Inspection inspection)
        {
            if (source.Application.Request.Subject is Subject.Tests { Method: { } method })
            {
                var test = new TestJob(seed, method, new ScheduleOptions().SchedulingOf(seed)) { NeedsWarmUp = true };
                return await worker.Do(test with { Inspection = inspection }, stopped).ConfigureAwait(false);
            }

            var storm = new StormJob(seed, new StormOptions(FaultTable.WideName)) { Inspection = inspection };
            return await worker.Do(storm, stopped).ConfigureAwait(false);
        }
    }
}
