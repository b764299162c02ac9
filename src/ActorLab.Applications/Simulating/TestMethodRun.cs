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
    private const int MaxLogLines = 300;

    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    /// <summary>Starts a test method in a simulated process.</summary>
    /// <returns>What the test threw; null if it returned.</returns>
    public static Task<Exception?> Start(SimulatedHosts hosts, string test, RunRecording recording)
    {
        var (world, application) = (hosts.World, hosts.Application);
        var process = hosts.NewProcess("test", application.Request.Environment, Judge);
        var ended = new TaskCompletionSource<Exception?>();
        var channel = new AgentChannel(process)
        {
            TestName = test,
            OnLocalMessage = recording.Local,
            Folder = hosts.Folder,
            OnEvent = Hear,
            OnReached = Reached.Add,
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
        world.After(Limit, world.Driver, () => ended.TrySetResult(
            new TimeoutException("After an hour of virtual time it is still waiting: something that it awaits never comes.")));
        return ended.Task;

        void Hear(int kind, string subject, string text)
        {
            if ((AgentEventKind)kind == AgentEventKind.Refusal)
            {
                world.End(new Console.BadInput($"{Path.GetFileName(application.Nodes[0].Path)} cannot be simulated. {text}"));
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

    public static TestRecord Do(SimulatedRun run)
    {
        var world = run.World;
        var began = 0L;
        var thrown = default(Exception);
        var trouble = world.Run(async () =>
        {
            began = TraceRing.Now;
            run.SetBreakpoint(() => "");
            thrown = await Start(run.Hosts, run.Application.Request.Test!, run.Recording).ConfigureAwait(false);
            world.Log.Mix(thrown?.GetType().Name ?? "");
        });
        if (trouble is Console.BadInput)
        {
            throw trouble;
        }

        var record = run.Undecided(trouble?.Message ?? "") with { Seconds = world.Now.TotalSeconds };
        record = trouble is not null ? record : thrown is null
            ? record with { Verdict = RunVerdict.Holds, Sentence = $"The test passed after {Counted.Of(world.Log.Count, "step")}." }
            : record with
            {
                Verdict = RunVerdict.Broken,
                Failure = Judge,
                FailedAtSeconds = Math.Round(world.Now.TotalSeconds, 3),
                Sentence = $"{Judge} threw {thrown.GetType().Name}: {SafeText.Shorten(thrown.Message.ReplaceLineEndings(" "), 600)}",
            };
        if (thrown is not null && world.Scheduler.Stalled.TotalMilliseconds is >= 1 and var millis)
        {
            var note = $"Work was stalled for {millis:N0} ms in all, as on a busy machine: --stall sets how long that may be.";
            record = record with { Sentence = $"{record.Sentence.TrimEnd('.', ' ')}. {note}" };
        }

        if (thrown is not null && run.Recording.MovedStores is { Count: > 0 } moved)
        {
            var note = $"{MovedStores} {string.Join(", ", moved)}, so a test that looks for it itself does not find it.";
            record = record with { Sentence = $"{record.Sentence.TrimEnd('.', ' ')}. {note}" };
        }

        return record.Folder is null || world.IsStuck ? record with { Folder = null } : Keep(record, run.Recording, began, thrown);
    }

    private static TestRecord Keep(TestRecord record, RunRecording recording, long began, Exception? thrown)
    {
        var story = new RecordedStory(recording, began);
        record = record with { Simulation = record.Simulation! with { Story = [.. story.Messages()] } };
        var picture = story.PictureOf(
            $"{record.Name}, seed {record.Seed}", null, long.MaxValue, actor => new(new NodeId("local"), actor), []);
        var page = new ReportPage(
            $"{record.Name}, seed {record.Seed}",
            picture.Events.IsEmpty ? Empty : Section("The messages, in the order in which they were sent", DiagramHtml.Embedded(picture)),
            thrown is null ? Empty : Section("The exception", Log(thrown.GetType().Name, $"{thrown}".Split('\n'))),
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
