using ActorLab.Agent;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Starts the simulated process in which tests are listed, or in which one of them runs.</summary>
internal static class TestProcesses
{
    /// <summary>What sentences call such a process, and the name of its one judge.</summary>
    public const string Title = "The test";

    private static readonly TimeSpan Limit = TimeSpan.FromHours(1);

    /// <param name="hosts">The world of the run.</param>
    /// <param name="tests">The tests of the application.</param>
    /// <param name="task">What the process does.</param>
    /// <param name="recording">Gets the log.</param>
    /// <param name="skew">How far the process's clock is ahead of the world's.</param>
    /// <returns>What the test threw; null if it returned.</returns>
    public static Task<Exception?> Start(
        SimulatedHosts hosts, Subject.Tests tests, TestTask task, RunRecording recording, TimeSpan skew = default)
    {
        var world = hosts.World;
        var application = hosts.Application;
        world.UsualAdvice = tests.ShareWorkers ? "switch that off, or list the test as known" : "switch that off in the test";

        var process = hosts.NewProcess("test", application.Request.Environment, Title);
        process.RunsTest = true;
        process.Skew(skew, TimeSpan.Zero);
        process.Print = line => recording.Print(process, line);

        var ended = new TaskCompletionSource<Exception?>();
        var hasReturned = false;
        process.Ended += (code, uncaught) =>
            ended.TrySetResult(uncaught ?? (hasReturned ? null : new InvalidOperationException($"It exited with code {code}.")));
        var channel = new AgentChannel(process)
        {
            Test = task,
            Folder = hosts.Folder,
            OnLocalMessage = recording.Local,
            OnEvent = (kind, subject, text) => Hear((AgentEventKind)kind, subject, text),
            OnReached = Reached.Add,
        };
        hosts.Start(channel, application, application.Nodes[0], program => program.Test(channel).ContinueWith(
            done =>
            {
                hasReturned = true;
                process.Exit(0, done.Exception?.InnerException ?? (done.IsCanceled ? new TaskCanceledException(done) : null));
            },
            CancellationToken.None, TaskContinuationOptions.ExecuteSynchronously, TaskScheduler.Default));
        world.After(Limit, world.Driver, () => ended.TrySetResult(StillWaiting(world)));
        return ended.Task;

        void Hear(AgentEventKind kind, string subject, string text)
        {
            if (kind == AgentEventKind.Refusal)
            {
                world.End(tests.ShareWorkers && task is TestTask.RunOne
                    ? new Escaped(text)
                    : new Console.BadInput($"{Path.GetFileName(application.Nodes[0].Path)} cannot be simulated. {text}"));
            }
            else if (kind == AgentEventKind.Warning && task is TestTask.ListAll)
            {
                using var outside = new HookSwitch.Off();
                World.Remark?.Invoke(text); // the listing is the warm-up, so this concerns all runs
            }
            else if (kind == AgentEventKind.Override)
            {
                recording.MovedStores.Add(subject);
            }
        }
    }

    private static TimeoutException StillWaiting(World world) => new("After an hour of virtual time it is still waiting: "
        + (world.DescribeDeadlock() is [_, ..] waits
            ? $"it is a deadlock, in which {string.Join("; ", waits)}."
            : "something that it awaits never comes."));
}
