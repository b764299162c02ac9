using ActorLab.Applications;
using ActorLab.BrowserCluster;
using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>"Find a bug": a search on all cores, which ends at the first failure.</summary>
/// <param name="progress">Told how far it is.</param>
/// <param name="stopped">Ends it early.</param>
internal sealed class BugSearch(Action<string> progress, CancellationToken stopped) : ISearchView
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(5), ShrinkTime = TimeSpan.FromSeconds(60);

    /// <summary>How it has gone so far, if it finds nothing.</summary>
    public string Summary { get; private set; } = "No run has ended.";

    /// <summary>Searches as <c>lab simulate</c> does. A project without a description gets one for that, among the reports.</summary>
    /// <returns>The <c>run.json</c> of the shrunk failure; null if there is none.</returns>
    public async Task<string?> FromStart(OpenProject open)
    {
        var project = open.Project;
        var root = Path.GetFullPath(TestFolder.Usual);
        TestFolder.Try(root);
        if (!project.IsDrafted)
        {
            return await Search(open.Launcher!, project.Request, project.Nodes, root).ConfigureAwait(false);
        }

        var file = Enumerable.Range(1, int.MaxValue).Select(number => Path.Combine(root, ".play", $"Search{number}.cs"))
            .First(path => !Path.Exists(path));
        var described = open.Kept ?? await project.WriteDescription(file, [], progress, stopped).ConfigureAwait(false);
        using var launcher = await WorkerLauncher.Prepare(described, project.Nodes, progress, stopped).ConfigureAwait(false);
        return await Search(launcher, described, project.Nodes, root).ConfigureAwait(false);
    }

    /// <summary>Takes the way to a moment again and again, each time followed by the storm of another seed.</summary>
    /// <returns>The command whose shrunk storm breaks a check that was not broken at that moment; null if none does.</returns>
    public async Task<string?> From(ClusterMoment moment, ProjectRun run, WorkerLauncher launcher)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(Limit);
        var verdicts = new List<VerdictKind>();
        var lastSeed = 0;
        (string Line, string Check)? found = null;
        progress("the first runs are under way");
        var workers = Enumerable.Range(0, Environment.ProcessorCount)
            .Select(_ => Task.Factory.StartNew(TrySeeds, CancellationToken.None, TaskCreationOptions.LongRunning, TaskScheduler.Default));
        await Task.WhenAll(workers).ConfigureAwait(false);
        return found is var (command, check)
            ? await Task.Run(() => Shrink(command, check, moment, run, launcher), CancellationToken.None).ConfigureAwait(false)
            : null;

        void TrySeeds()
        {
            using var worker = new PlayWorker(launcher, over.Token);
            try
            {
                while (!over.IsCancellationRequested)
                {
                    var line = $"{LateStorm.Name} {Interlocked.Increment(ref lastSeed)}";
                    Count(line, EndAfter(line, moment, run, worker));
                }
            }
            catch (OperationCanceledException) when (over.IsCancellationRequested)
            {
                // The run that was under way does not count.
            }
        }

        void Count(string line, ClusterMoment end)
        {
            var broken = end.BrokenSince(moment);
            lock (verdicts)
            {
                verdicts.Add(broken is not null ? VerdictKind.Violated : end.ExitCode == 0 ? VerdictKind.Holds : VerdictKind.Undecided);
                Summary = SummaryOf(verdicts, why: null);
                progress($"{Counted.Of(verdicts.Count, "run")} from {moment.Name}");
                found ??= broken is null ? null : (line, broken.Name);
            }

            if (broken is not null)
            {
                over.Cancel();
            }
        }
    }

    public void Progress(string text) => progress(text);

    public void Progress(int done, int? runs, int reached, TimeSpan took) =>
        progress($"{Counted.Of(done, "run")} in {took.TotalSeconds:0} s; {reached:N0} states and kinds of message reached");

    public void Remark(string text) => progress(text);

    public void Warn(string sentence) => progress(sentence);

    public void ShowSum(IReadOnlyList<TestRecord> records, int runs, int repeated, SearchCoverage coverage, TimeSpan took)
    {
    }

    public void Show(TestRecord record) => progress($"seed {record.Seed}: {record.Sentence}");

    public void ShowKept(TestRecord record)
    {
    }

    public void ShowShrunk(Storm whole, Storm smallest, bool isMinimal, TestRecord shrunk) => progress($"shrunk to {smallest.Size()}");

    public void ShowStory(TestRecord record)
    {
    }

    public void ShowReplay(TestRecord record)
    {
    }

    private static string SummaryOf(List<VerdictKind> verdicts, string? why)
    {
        var held = verdicts.Count(verdict => verdict == VerdictKind.Holds);
        var undecided = held == verdicts.Count ? "" : $", and {verdicts.Count - held:N0} stayed undecided";
        return $"{Counted.Of(held, "run")} held{undecided}. {why}".TrimEnd();
    }

    private static ClusterMoment EndAfter(string line, ClusterMoment moment, ProjectRun run, PlayWorker worker)
    {
        var copy = run.CopyUpTo(moment, worker);
        copy.Obey(line);
        copy.PlayToEnd();
        return copy.Branch[^1];
    }

    private string Shrink(string whole, string check, ClusterMoment moment, ProjectRun run, WorkerLauncher launcher)
    {
        using var over = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        over.CancelAfter(ShrinkTime);
        using var worker = new PlayWorker(launcher, over.Token);
        progress($"“{check}” is broken; leaving out the faults that this does not need");
        return LateStorm.Shrink(whole, line => EndAfter(line, moment, run, worker).BrokenSince(moment)?.Name == check);
    }

    private async Task<string?> Search(WorkerLauncher launcher, AppRequest app, int? nodes, string root)
    {
        var options = new StormOptions(FaultTable.WideName);
        var request = new ClusterRequest(app with { Compiler = null }, options, Seed: 1, RunSwitches.MaxRuns, root)
        {
            Nodes = nodes,
            Threads = Environment.ProcessorCount,
            ShrinkTime = ShrinkTime,
            For = Limit,
            GoesOn = run => run.Verdict == VerdictKind.Holds,
        };
        request.RequireFaultsFor(launcher.Application);
        using var pool = new WorkerPool(launcher);
        var search = new SeedSearch(pool, request, this, stopped);
        progress("the first runs are under way");
        try
        {
            await search.Run(spread: null).ConfigureAwait(false);
        }
        catch (CommandFailed) when (stopped.IsCancellationRequested)
        {
            // What it has found so far is kept.
        }

        var records = search.Records.Where(record => record.WasJudged() || !stopped.IsCancellationRequested).ToList();
        var why = records.Find(record => record.Verdict != VerdictKind.Holds)?.Sentence;
        Summary = SummaryOf(records.ConvertAll(record => record.Verdict), why);
        return records.Find(record => record is { Verdict: VerdictKind.Violated, Replay: not null })?.Replay;
    }
}
