using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>Does one run of <c>lab test</c> on the lab of this process, and writes its folder.</summary>
/// <param name="lab">All of its nodes run, and no fault is in force.</param>
/// <param name="subject">What is tested.</param>
/// <param name="request">How.</param>
internal sealed class LabTester(RunningLab lab, TestSubject subject, TestRequest request)
{
    private const long MinFreeBytes = 8 << 20;

    /// <param name="name">Under which the nodes run the scenario. Its disks are emptied.</param>
    /// <param name="folder">Where the run is kept.</param>
    /// <param name="progress">Told what is going on.</param>
    /// <param name="stopped">Ends it early: what has happened is judged and kept.</param>
    public async Task<TestRecord> Test(string name, string folder, Action<string> progress, CancellationToken stopped)
    {
        var plan = new ScenarioPlan(name, subject.Parameters);
        using var nodes = new LabRunNodes(lab, plan);
        var run = TestSetup.Of(subject, request, lab.Parts.Board, plan, lab.Parts.Survey.Ids, lab.Parts.Options.Shape).On(nodes);
        var result = Excused(await WithClockBound(
            lab.Parts.Board.Build(plan).Clocks,
            () => KeptLogs.UnlessDecided(lab.Parts, folder, () => Runner.Do(run, progress, stopped))).ConfigureAwait(false));
        var record = TestRecord.Of(request, subject.Promise, lab.Parts.Survey.Ids.Count, result) with { Folder = folder };
        progress("writing the report");
        var logs = (await lab.Parts.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        var picture = await PictureOf(nodes.Plan, result).ConfigureAwait(false);
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, picture));
    }

    /// <summary>A scenario that says how far its roles trust their clocks gets that bound for the run, in the place of the lab's.</summary>
    private async Task<RunResult> WithClockBound(PhysicalClocks? clocks, Func<Task<RunResult>> run)
    {
        if (clocks is not { Error: > 0 })
        {
            return await run().ConfigureAwait(false);
        }

        var before = lab.Parts.Faults.Current.Clocks.Bound;
        try
        {
            await Set(clocks.Error * clocks.Tick).ConfigureAwait(false);
            return await run().ConfigureAwait(false);
        }
        finally
        {
            await Set(before).ConfigureAwait(false);
        }

        Task Set(TimeSpan? bound) =>
            lab.Parts.Faults.Change("test: bound of the clocks", plan => plan with { Clocks = plan.Clocks with { Bound = bound } }, CancellationToken.None);
    }

    /// <summary>Nodes that fail because their disk is full say nothing about the algorithm.</summary>
    private RunResult Excused(RunResult result) => result.Verdict == RunVerdict.Holds || new DriveInfo(lab.Parts.Folder.Root).AvailableFreeSpace >= MinFreeBytes
        ? result
        : result with
        {
            Findings = [.. result.Findings.Select(one => one is { Basis: Basis.Nodes, Verdict: RunVerdict.Broken } ? one with { Verdict = RunVerdict.Undecided } : one)],
            CutShort = $"The disk that holds {lab.Parts.Folder.Root} is full, so the nodes could not work: make room there.",
        };

    /// <summary>The turns that led to the first property that broke; for a node that failed, the last ones.</summary>
    private async Task<Picture?> PictureOf(ScenarioPlan plan, RunResult result)
    {
        var watch = lab.Live.Judge.Find(plan);
        var property = result.Findings.Where(one => watch?.SceneOf(one.Name) is not null).MinBy(one => one.At)?.Name;
        var answer = result.Findings.FirstOrDefault(one => one.Name == property)?.Evidence is { Verdict.Proof: [.., var impossible] } evidence
            && evidence.History.Operations[impossible] is var operation
            ? new ImpossibleAnswer(
                operation with { InvokedAt = result.Began + operation.InvokedAt, CompletedAt = result.Began + operation.CompletedAt }, evidence.Verdict.Sentence)
            : null;
        return watch is { Recent.Added: > 0 } && (property is not null || result.Failure?.Basis == Basis.Nodes)
            ? await LivePicture.Of(lab.Parts, lab.Live.Judge, plan, property, CancellationToken.None, answer).ConfigureAwait(false)
            : null;
    }
}
