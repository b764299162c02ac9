using System.Text.RegularExpressions;
using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Seeded;
using ActorLab.Workbench;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Applications;

/// <summary>One schedule of one test. The run holds if the test passes.</summary>
internal sealed partial class TestRun(SimulatedRun run, TestJob job, Subject.Tests tests, TestTask.RunOne task)
{
    private const int MaxLogLines = 300;
    private const int MaxMessages = 30;

    /// <summary>The limit for one run if tests share their workers, so that the other tests get their turn.</summary>
    private const int MaxRealSeconds = 60;

    /// <exception cref="Console.BadInput">The program cannot be simulated.</exception>
    public TestOutcome Do()
    {
        var world = run.World;
        world.RunLimitSeconds = tests.ShareWorkers ? MaxRealSeconds : null;
        var began = 0L;
        Exception? thrown = null;
        var trouble = world.Run(async () =>
        {
            began = TraceRing.Now;
            run.Begin(describe: _ => "");
            var skew = job.BeginsToday ? world.RealStart - World.Epoch : TimeSpan.Zero;
            thrown = await TestProcesses.Start(run.Hosts, tests, task, run.Recording, skew).ConfigureAwait(false);
            world.Log.Mix(thrown?.GetType().Name ?? "");
        });
        if (trouble is Console.BadInput)
        {
            throw trouble;
        }

        if (tests.ShareWorkers && thrown is not null && KindOf(thrown) == nameof(OutOfMemoryException))
        {
            trouble ??= new Escaped($"The test needs more than the {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20:N0} MB "
                + "of memory that a worker has: set DOTNET_GCHeapHardLimit for more.");
        }

        var record = trouble is null ? RecordOf(thrown) : run.Undecided(trouble.Message);
        record = record with { Seconds = world.Now.TotalSeconds };
        record = job.Report is { } report && !world.IsStuck ? Keep(record, report, began, thrown) : record with { Folder = null };
        return trouble is null ? OutcomeOf(record, thrown) : new TestOutcome(record);
    }

    private static string KindOf(Exception thrown) => (thrown as TestFailed)?.Kind ?? thrown.GetType().Name;

    private TestRecord RecordOf(Exception? thrown)
    {
        if (thrown is null)
        {
            return run.Undecided($"The test passed after {Counted.Of(run.World.Log.Count, "step")}.") with { Verdict = VerdictKind.Holds };
        }

        if (thrown is TestSkipped)
        {
            return run.Undecided($"It is skipped: {thrown.Message}");
        }

        var message = SafeText.Shorten(Secrets.Hide(thrown.Message).ReplaceLineEndings(" ").Trim(), 600);
        var ending = thrown is TestFailed { Kind: { Length: > 0 } kind } ? $"threw {kind}" : "failed";
        return run.Undecided($"The test {ending}{LineOf(thrown)}: {message}") with
        {
            Verdict = VerdictKind.Violated,
            Failure = TestProcesses.Title,
            FailedAtSeconds = Math.Round(run.World.Now.TotalSeconds, 3),
        };
    }

    private TestOutcome OutcomeOf(TestRecord record, Exception? thrown)
    {
        var world = run.World;
        var trail = world.Trail!;
        return new TestOutcome(record)
        {
            SkipReason = (thrown as TestSkipped)?.Message,
            Failure = thrown is null or TestSkipped ? null : KindOf(thrown) + LineOf(thrown),
            Lacked = thrown is null ? null : LackedBy(thrown),
            WasCutOff = thrown is not (null or TestFailed or TestSkipped),
            DepartureCount = trail.Departures.Count(),
            Departures = job.ReportsDepartures ? [.. trail.Departures] : [],
            Points = (world.Scheduler as FirstComeScheduler)?.Points ?? [],
            UsersLimits = [.. world.Limits?.OfUsers ?? []],
            LibraryLimits = [.. world.Limits?.OfLibraries ?? []],
            Traced = trail.RecordsTrace ? [.. trail.TracedDepartures] : [],
            Deliveries = [.. trail.Deliveries.Where(one => one.IsUsers)],
        };
    }

    /// <returns>Such as <c> at Specs.cs, line 12</c>: in the test's own method if the trace has it. Empty if it has no line.</returns>
    private string LineOf(Exception thrown)
    {
        var name = job.Test.Split('(', ' ')[0].Split('.');
        var frames = Frame().Matches(thrown.StackTrace ?? "").ToList();
        var ofProject = frames.FindAll(one => MethodIn(one).StartsWith($"{name[0]}.", StringComparison.Ordinal));

        // --test may name a method without its namespace.
        var frame = ofProject.Find(IsOfTest) ?? ofProject.LastOrDefault() ?? frames.Find(IsOfTest);
        return frame is null ? "" : $" at {Caller.FileName(frame.Groups["file"].Value)}, line {frame.Groups["line"].Value}";

        static string MethodIn(Match frame) => frame.Groups["method"].Value;
        bool IsOfTest(Match frame) => MethodIn(frame).Contains(name[^1], StringComparison.Ordinal);
    }

    /// <inheritdoc cref="TestOutcome.Lacked"/>
    private string? LackedBy(Exception thrown)
    {
        // A framework hands on only the text of what an attribute has thrown.
        if (World.SurvivedEscapes.Any(message => thrown.Message.Contains(message, StringComparison.Ordinal)))
        {
            return "One of its attributes leaves the simulation.";
        }

        if (SimulatedNetwork.Current.Missing.FirstOrDefault() is ({ } address, var caller))
        {
            return $"The simulation has no {address}, so it refused the connection{caller}.";
        }

        return run.Recording.MovedStores is { Count: > 0 } moved
            ? $"The lab has moved the data of {string.Join(", ", moved)}, so a test that looks for it itself does not find it."
            : run.World.Lack;
    }

    private TestRecord Keep(TestRecord record, ReportOrder report, long began, Exception? thrown)
    {
        var recording = run.Recording;
        var story = recording.Events.Where(one => one.Kind == TraceKind.Send).TakeLast(MaxMessages)
            .Select(one => new StoryRow(one.At - began, $"{one.Where} sends {RunPicture.TextOf(one.What)} to {one.Peer}").ToLine());
        record = record with { Simulation = record.Simulation! with { Story = [.. story] } };
        var title = $"{record.Name}, seed {record.Seed}";
        var picture = RunPicture.Of(title, recording.Events, began, actor => new(new NodeId("local"), actor));
        picture = TestPage.Masked(picture) with { IsExcerpt = true };
        var page = new ReportPage(
            title,
            TestPage.Contents,
            report.Why.Count == 0 ? Empty : Section("Why", [.. report.Why.Select(line => Paragraph(line))]),
            picture.Events.IsEmpty ? Empty : Section("The messages, in the order in which they were sent", DiagramHtml.Embedded(picture)),
            thrown is null ? Empty : Section("The exception", Log(KindOf(thrown), $"{thrown}".Split('\n'))),
            Section("The log", Log(
                Counted.Of(recording.Logs.Count, "line"),
                recording.Logs.TakeLast(MaxLogLines).Select(line => $"{(line.At - began) / 1e6,8:0.000}  {line.Text}"))))
        {
            Banner = TestPage.BannerOf(record),
            Command = record.Command,
        };
        try
        {
            TestFolder.WritePlan(report.Folder, FaultPlan.None);
            page.Save(Path.Combine(report.Folder, TestFolder.Page));
            TestFolder.WriteResult(record);
            return record;
        }
        catch (Console.CommandFailed e)
        {
            return record with { Folder = null, NotKept = e.Message };
        }
    }

    [GeneratedRegex(@"^\s*at (?<method>.*?) in (?<file>.*):line (?<line>\d+)", RegexOptions.Multiline)]
    private static partial Regex Frame();
}
