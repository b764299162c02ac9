using System.Collections.Concurrent;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Applications;

/// <summary>One call of <c>lab simulate --tests</c>: each test of a project, under many schedules, on all cores.</summary>
/// <param name="source">Starts the workers.</param>
/// <param name="request">What was asked for.</param>
/// <param name="judged">Told each verdict, and how many tests have one now. One call at a time.</param>
/// <param name="stopped">Ends the runs that are under way, with their processes.</param>
public sealed class SuiteSearch(IWorkerSource source, SuiteRequest request, Action<TestVerdict, int> judged, CancellationToken stopped)
{
    /// <summary>A test with fewer schedules than this is over before a second worker has compiled it.</summary>
    private const int MinSharedRuns = 50;

    private readonly List<TestVerdict> _verdicts = [];

    /// <summary>Those so far, by name.</summary>
    public IReadOnlyList<TestVerdict> Verdicts => [.. _verdicts.OrderBy(one => one.Name, StringComparer.Ordinal)];

    /// <summary>How many tests it runs; 0 until they are listed.</summary>
    public int Count { get; private set; }

    /// <exception cref="BadInput">There is no test, or none is wanted.</exception>
    /// <exception cref="Seeded.CannotSimulate">The tests cannot be listed.</exception>
    public async Task Run(Func<ListedTest, bool> isWanted)
    {
        var workers = Enumerable.Range(0, request.Threads).Select(_ => new SuiteWorker(source, stopped)).ToList();
        try
        {
            // The second warms up beside the first. Further ones start when it is known that they have work.
            workers.ElementAtOrDefault(1)?.Start();
            var tests = new ConcurrentQueue<ListedTest>(await List(workers[0], isWanted).ConfigureAwait(false));
            Count = tests.Count;
            var perTest = request.Runs < MinSharedRuns ? 1 : Math.Max(1, workers.Count / Count);
            await Task.WhenAll(workers.Chunk(perTest).Take(Count).Select(team => Work(team, tests))).ConfigureAwait(false);
        }
        finally
        {
            foreach (var worker in workers)
            {
                worker.Dispose();
            }
        }
    }

    private async Task<List<ListedTest>> List(SuiteWorker worker, Func<ListedTest, bool> isWanted)
    {
        var all = await worker.ListTests().ConfigureAwait(false);
        var wanted = all.FindAll(isWanted.Invoke);
        var project = SafeText.Shorten(request.App.Apps[0], 200);
        if (all.Count == 0)
        {
            throw new BadInput($"{project} has no tests of xunit, NUnit or MSTest: name a test project.");
        }

        if (wanted.Count == 0)
        {
            throw new BadInput($"--filter matches none of the {Counted.Of(all.Count, "test")} in {project}, "
                + $"such as {SafeText.Shorten(all[0].FullName, 200)}.");
        }

        return wanted;
    }

    private async Task Work(SuiteWorker[] workers, ConcurrentQueue<ListedTest> tests)
    {
        using var witness = new SuiteWorker(source, stopped);
        var team = new TestTeam(source, workers, witness);
        while (tests.TryDequeue(out var test))
        {
            stopped.ThrowIfCancellationRequested();
            var verdict = request.Known.Mark(await new TestSearch(request, test, team, stopped).Judge().ConfigureAwait(false));
            lock (_verdicts)
            {
                _verdicts.Add(verdict);
                judged(verdict, _verdicts.Count);
            }
        }
    }
}
