using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Does one run of <c>lab test</c> on the lab of this process, and writes its folder.</summary>
/// <param name="lab">All of its nodes run, and no fault is in force.</param>
/// <param name="scenarios">Starts the scenario, and judges its turns.</param>
/// <param name="subject">What is tested.</param>
/// <param name="request">The seed, the faults and the load.</param>
public sealed class RoleTest(LabParts lab, ILiveScenarios scenarios, TestSubject subject, TestRequest request)
{
    private const long MinFreeBytes = 8 << 20;

    /// <param name="name">Under which the nodes run the scenario. Its disks are emptied.</param>
    /// <param name="folder">Where the run is kept.</param>
    /// <param name="progress">Told what is going on.</param>
    /// <param name="stopped">Ends it early: what has happened is judged and kept.</param>
    public async Task<TestRecord> Test(string name, string folder, Action<string> progress, CancellationToken stopped)
    {
        var plan = new ScenarioPlan(name, subject.Parameters);
        using var nodes = new RoleRunNodes(lab.Supervisor, lab.Survey, lab.Nodes, lab.Faults, lab.Board, scenarios, plan);
        var kept = new KeptLogs(lab.Supervisor, lab.Folder, lab.Logs);
        var run = TestSetup.Of(subject, request, lab.Board, plan, lab.Survey.Ids, lab.Options.Shape).On(nodes);
        var result = Excused(await WithClockBound(
            lab.Board.Build(plan).Clocks,
            () => kept.UnlessDecided(folder, () => Runner.Do(run, progress, stopped))).ConfigureAwait(false));
        var record = TestRecord.Of(request, subject.Promise, lab.Survey.Ids.Count, result) with { Folder = folder };
        progress("writing the report");
        var logs = (await lab.Logs.Read(0, CancellationToken.None).ConfigureAwait(false)).Lines;
        var picture = await scenarios.PictureOf(nodes.Plan, result).ConfigureAwait(false);
        return TestFolder.Keep(record, run.Faults, new TestPage(record, result, logs, picture));
    }

    /// <summary>A scenario that says how far its roles trust their clocks gets that bound for the run, in the place of the lab's.</summary>
    private async Task<RunResult> WithClockBound(PhysicalClocks? clocks, Func<Task<RunResult>> run)
    {
        if (clocks is not { Error: > 0 })
        {
            return await run().ConfigureAwait(false);
        }

        var before = lab.Faults.Current.Clocks.Bound;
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
            lab.Faults.Change("test: bound of the clocks", plan => plan with { Clocks = plan.Clocks with { Bound = bound } }, CancellationToken.None);
    }

    /// <summary>Nodes that fail because their disk is full say nothing about the algorithm.</summary>
    private RunResult Excused(RunResult result)
    {
        if (result.Verdict == VerdictKind.Holds || new DriveInfo(lab.Folder.Root).AvailableFreeSpace >= MinFreeBytes)
        {
            return result;
        }

        var findings = result.Findings.Select(
            one => one is { Basis: Basis.Nodes, Verdict: VerdictKind.Violated } ? one with { Verdict = VerdictKind.Undecided } : one);
        return result with
        {
            Findings = [.. findings],
            CutShort = $"The disk that holds {lab.Folder.Root} is full, so the nodes could not work: make room there.",
        };
    }
}
