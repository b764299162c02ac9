using ActorLab.Agent;
using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Seeded;
using static ActorLab.Lab.ReportPart;

namespace ActorLab.Applications;

/// <summary>One schedule of a test method with local actors. It holds if the method returns.</summary>
internal static class TestMethodRun
{
    /// <summary>Marks the sentence of a failure that the lab may have caused.</summary>
    public const string MovedStores = "The lab has moved the data of";

    private const string Judge = "The test";
    private const int MaxLogLines = 300, MaxMessages = 30;

    /// <summary>For one run of a project's test, so that the other tests get their turn.</summary>
    private const int MaxRealSeconds = 60;

    /// <summary>A project's tests also run in real time, so they wait less long than a method that was written for the lab.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromHours(1), ProjectLimit = TimeSpan.FromMinutes(10);

    /// <summary>Starts a test method in a simulated process.</summary>
    /// <param name="hosts">Its world.</param>
    /// <param name="test">Its name; empty for the warm-up.</param>
    /// <param name="recording">Gets its log.</param>
    /// <param name="listed">In the warm-up of a test project, gets its tests as JSON.</param>
    /// <param name="skew">How far its clock is ahead of the world's.</param>
    /// <returns>What the test threw; null if it returned.</returns>
    public static Task<Exception?> Start(
        SimulatedHosts hosts, string test, RunRecording recording, Action<string>? listed = null, TimeSpan skew = default)
    {
        var (world, application) = (hosts.World, hosts.Application);
        var process = hosts.NewProcess("test", application.Request.Environment, Judge);
        process.RunsTest = true;
        process.Skew(skew, TimeSpan.Zero);
        var ended = new TaskCompletionSource<Exception?>();
        var channel = new AgentChannel(process)
        {
            TestName = test,
            OnLocalMessage = recording.Local,
            Folder = hosts.Folder,
            OnEvent = Hear,
            OnReached = application.Request.IsTestProject ? null : Reached.Add,
            IsOfTestProject = application.Request.IsTestProject,
            OnTestsListed = listed,
        };
        process.Print = line => recording.Print(process, line);
        var hasReturned = false;
        process.Ended += (code, uncaught) =>
            ended.TrySetResult(uncaught ?? (hasReturned ? null : new InvalidOperationException($"It exited with code {code}.")));
        hosts.Start(channel, application, application.Nodes[0], program => program.Test(channel).ContinueWith(
            done =>
            {
                hasReturned = true;
                process.Exit(0, done.Exception?.InnerException ?? (done.IsCanceled ? new TaskCanceledException(done) : null));
            },
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default));
        var (limit, words) = application.Request.IsTestProject ? (ProjectLimit, "ten minutes") : (Limit, "an hour");
        world.After(limit, world.Driver, () => ended.TrySetResult(
            new TimeoutException($"After {words} of virtual time it is still waiting: " + (world.WaitingForLocks > 0
                ? $"it is a deadlock, with {Counted.Of(world.WaitingForLocks, "thread")} waiting for a lock."
                : "something that it awaits never comes."))));
        return ended.Task;

        void Hear(int kind, string subject, string text)
        {
            if ((AgentEventKind)kind == AgentEventKind.Refusal)
            {
                // In a project, that costs only the one test.
                world.End(application.Request.IsTestProject && test.Length > 0
                    ? new Escaped(text)
                    : new Console.BadInput($"{Path.GetFileName(application.Nodes[0].Path)} cannot be simulated. {text}"));
            }
            else if ((AgentEventKind)kind == AgentEventKind.Warning && test.Length == 0)
            {
                using var outside = new HookSwitch.Off();
                World.Remark?.Invoke(text); // of the warm-up, so it concerns all runs
            }
            else if ((AgentEventKind)kind == AgentEventKind.Override)
            {
                recording.MovedStores.Add(subject);
            }
        }
    }

    public static string MovedStoresNote(RunRecording recording) =>
        $"{MovedStores} {string.Join(", ", recording.MovedStores)}, so a test that looks for it itself does not find it.";

    /// <returns>The outcome is null unless a test of a project has run to its end.</returns>
    public static (TestRecord Record, TestOutcome? Outcome) Do(SimulatedRun run)
    {
        var world = run.World;
        world.RunLimitSeconds = run.Application.Request.IsTestProject ? MaxRealSeconds : null;
        var began = 0L;
        var thrown = default(Exception);
        var trouble = world.Run(async () =>
        {
            began = TraceRing.Now;
            run.SetBreakpoint(() => "");
            var skew = run.Job.BeginsToday ? world.RealStart - World.Epoch : TimeSpan.Zero;
            thrown = await Start(run.Hosts, run.Test!, run.Recording, skew: skew).ConfigureAwait(false);
            world.Log.Mix(thrown?.GetType().Name ?? "");
        });
        if (trouble is Console.BadInput)
        {
            throw trouble;
        }

        if (run.Application.Request.IsTestProject && thrown is not null && TestOutcome.KindOf(thrown) == nameof(OutOfMemoryException))
        {
            trouble ??= new Escaped($"{Judge} needs more than the {GC.GetGCMemoryInfo().TotalAvailableMemoryBytes >> 20:N0} MB "
                + "of memory that a worker has: set DOTNET_GCHeapHardLimit for more.");
        }

        var why = trouble?.Message ?? $"It is skipped: {thrown?.Message}";
        why = run.Application.Request.IsTestProject ? why.Replace(Escaped.StandIn, "switch that off, or list the test as known") : why;
        var record = run.Undecided(why) with { Seconds = world.Now.TotalSeconds };
        record = trouble is not null || thrown is TestSkipped ? record
            : thrown is null
                ? record with { Verdict = RunVerdict.Holds, Sentence = $"The test passed after {Counted.Of(world.Log.Count, "step")}." }
            : record with
            {
                Verdict = RunVerdict.Broken,
                Failure = Judge,
                FailedAtSeconds = Math.Round(world.Now.TotalSeconds, 3),
                Sentence = SentenceOf(run, thrown),
            };
        var outcome = trouble is null && world.Trail is not null ? TestOutcome.Of(run, thrown) : null;
        return (record.Folder is null || world.IsStuck ? record with { Folder = null } : Keep(record, run, began, thrown), outcome);
    }

    private static string SentenceOf(SimulatedRun run, Exception thrown)
    {
        var message = SafeText.Shorten(Secrets.Hide(thrown.Message).ReplaceLineEndings(" ").Trim(), 600);
        var kind = TestOutcome.KindOf(thrown);
        if (run.Application.Request.IsTestProject)
        {
            var ending = thrown is TestFailed && kind.Length > 0 ? $"threw {kind}" : "failed";
            return $"{Judge} {ending}{TestOutcome.LineOf(thrown, run.Test!)}: {message}";
        }

        var sentence = $"{Judge} threw {kind}: {message}";
        if (run.World.Scheduler.Stalled.TotalMilliseconds is >= 1 and var millis)
        {
            sentence = $"{sentence.TrimEnd('.', ' ')}. Work was stalled for {millis:N0} ms in all, as on a busy machine: "
                + "--stall sets how long that may be.";
        }

        return run.Recording.MovedStores.Count > 0 ? $"{sentence.TrimEnd('.', ' ')}. {MovedStoresNote(run.Recording)}" : sentence;
    }

    private static TestRecord Keep(TestRecord record, SimulatedRun run, long began, Exception? thrown)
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
            run.Job.Why.Count == 0 ? Empty : Section("Why", [.. run.Job.Why.Select(line => Paragraph(line))]),
            picture.Events.IsEmpty ? Empty : Section("The messages, in the order in which they were sent", DiagramHtml.Embedded(picture)),
            thrown is null ? Empty : Section("The exception", Log(TestOutcome.KindOf(thrown), $"{thrown}".Split('\n'))),
            Section("The log", Log(
                Counted.Of(recording.Logs.Count, "line"),
                recording.Logs.TakeLast(MaxLogLines).Select(line => $"{(line.At - began) / 1e6,8:0.000}  {line.Text}"))))
        {
            Banner = TestPage.BannerOf(record),
            Command = record.Command,
        };
        try
        {
            TestFolder.WritePlan(record.Folder!, FaultPlan.None);
            page.Save(Path.Combine(record.Folder!, TestFolder.Page));
            TestFolder.WriteResult(record);
            return record;
        }
        catch (Console.CommandFailed e)
        {
            return record with { Folder = null, NotKept = e.Message };
        }
    }
}
