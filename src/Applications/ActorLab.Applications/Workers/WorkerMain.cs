using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.InteropServices;
using ActorLab.Agent;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>The first line that a worker reads.</summary>
/// <param name="Application">What it runs.</param>
/// <param name="Scratch">A folder for its files, which the lab removes.</param>
/// <param name="Postgres">See <see cref="PostgresTemplate.Data"/>; null without <c>--store postgres</c>.</param>
internal sealed record WorkerSetup(Application Application, string Scratch, string? Postgres)
{
    /// <inheritdoc cref="ProcessEnvironment.Replaced"/>
    public Dictionary<string, string?> ReplacedVariables { get; init; } = [];

    /// <inheritdoc cref="ProcessEnvironment.Dotnet"/>
    public string? Dotnet { get; init; }

    /// <summary>Whether its jobs are runs that a person plays.</summary>
    public bool Plays { get; init; }
}

/// <summary>What a worker does for one kind of <see cref="Subject"/>.</summary>
internal interface IJobs
{
    /// <inheritdoc cref="JobRunner.WarmUp" path="/exception"/>
    void WarmUp();

    /// <returns>The answer, which is sent as JSON.</returns>
    /// <exception cref="BadInput">The job makes no sense for this application.</exception>
    object Do(Job job);
}

/// <summary>The entry point of a worker process. It reads a job from each line of its input, and answers with a line.</summary>
public static class WorkerMain
{
    public const string Name = "simulation-worker";

    /// <summary>The prefixes of the worker's own lines. The application writes to the same output.</summary>
    public const string Outcome = "\u001eoutcome ", Refusal = "\u001erefusal ", Remark = "\u001eremark ", LastWords = "\u001elast ";

    /// <summary>The prefix of a worker's <see cref="CopyOrder"/>, and of the path with which the lab answers.</summary>
    public const string Copy = "\u001ecopy ";

    /// <summary>Sent instead of a job: save the logs of the run that is under way, and end.</summary>
    public const string Quit = "quit";

    public static int Run()
    {
        // A finalizer or the warden may make a remark at any time.
        using var output = TextWriter.Synchronized(new StreamWriter(System.Console.OpenStandardOutput()) { AutoFlush = true });
        JobRunner? runner = null;
        try
        {
            Confinement.ApplyToProcess(AgentJson.Read<List<string>>(Environment.GetEnvironmentVariable(WorkerStart.Writable)!));
            var copies = new BlockingCollection<string>();
            var lines = Input(copies, quitting: () => runner?.LeaveLogs());
            using var ctrlC = PosixSignalRegistration.Create(PosixSignal.SIGINT, signal => signal.Cancel = true); // the lab gets it too
            Hooks.Install();
            World.Remark = where => output.WriteLine($"\n{Remark}{where.ReplaceLineEndings(" ")}");
            World.LastWords = sentence => output.WriteLine($"\n{LastWords}{sentence.ReplaceLineEndings(" ")}");
            AppDomain.CurrentDomain.UnhandledException += (_, uncaught) => OwnUp((Exception)uncaught.ExceptionObject);
            var setup = AgentJson.Read<WorkerSetup>(lines.Take());
            ProcessEnvironment.Replaced = setup.ReplacedVariables;
            ProcessEnvironment.Dotnet = setup.Dotnet;
            LoadedProgram.CopyOf = order =>
            {
                World.IsLoading = true;
                output.WriteLine($"\n{Copy}{AgentJson.Write(order)}");
                var path = copies.Take();
                World.IsLoading = false;
                return path;
            };
            SimulatedSqlite.Install();
            runner = new JobRunner(setup);
            Func<object, Job>? exchange = setup.Plays ? Exchange : null;
            var jobs = WarmUp(runner, setup.Application, exchange);
            while (true)
            {
                var job = AgentJson.Read<Job>(lines.Take());
                if (job is ReloadJob reload)
                {
                    LoadedProgram.Outdate();
                    Reached.Forget();
                    runner = new JobRunner(setup with { Application = reload.Application });
                    jobs = WarmUp(runner, reload.Application, exchange);
                    continue;
                }

                if (job is RunJob { Breakpoint: Breakpoint.Debug } or PlayJob { Run.Breakpoint: Breakpoint.Debug })
                {
                    output.WriteLine($"\n{Remark}waiting for a debugger: attach one to process {Environment.ProcessId}");
                    SpinWait.SpinUntil(() => Debugger.IsAttached);
                }

                Answer(jobs.Do(job));
            }

            void Answer(object answer) => output.WriteLine($"\n{Outcome}{AgentJson.Write(answer)}");

            Job Exchange(object answer)
            {
                Answer(answer);
                return AgentJson.Read<Job>(lines.Take());
            }
        }
        catch (Exception e) when (e is CannotSimulate or Escaped or BadInput)
        {
            runner?.LeaveLogs();
            output.WriteLine(
                $"\n{Refusal}{(e is BadInput ? ExitCode.BadInput : ExitCode.Undecided)} {e.Message.ReplaceLineEndings(" ")}");
            return ExitCode.Failed;
        }
    }

    private static IJobs WarmUp(JobRunner runner, Application application, Func<object, Job>? exchange)
    {
        Workbench.Secrets.Keep(GivenSecrets.Of(application));
        IJobs jobs = application.Request.Subject is Subject.Tests tests ? new TestJobs(runner, application, tests)
            : exchange is not null ? new PlayJobs(new StormJobs(runner, application), exchange)
            : application.Request.Draft is not null ? new SurveyJobs(runner)
            : new StormJobs(runner, application);
        jobs.WarmUp();
        return jobs;
    }

    /// <summary>A crash without last words is put down to the program, so the lab must say when it is its own.</summary>
    private static void OwnUp(Exception uncaught)
    {
        if (!Caller.HasUsersCode(new StackTrace(uncaught)))
        {
            World.LastWords!($"The simulation itself failed: {SafeText.Shorten($"{uncaught}", 600)}");
        }
    }

    /// <summary>Reads the input on a thread of its own. The input closes when the lab ends, and then this process ends too.</summary>
    /// <param name="copies">Gets the answers to the worker's questions.</param>
    /// <param name="quitting">Called before the lab ends this process.</param>
    /// <returns>The other lines.</returns>
    private static BlockingCollection<string> Input(BlockingCollection<string> copies, Action quitting)
    {
        var lines = new BlockingCollection<string>();
        new Thread(() =>
        {
            using var input = new StreamReader(System.Console.OpenStandardInput());
            while (input.ReadLine() is { } line)
            {
                if (line == $"\"{Quit}\"")
                {
                    quitting();
                    break;
                }

                if (line.StartsWith(Copy, StringComparison.Ordinal))
                {
                    copies.Add(line[Copy.Length..]);
                }
                else
                {
                    lines.Add(line);
                }
            }

            Process.GetCurrentProcess().Kill();
        })
        { IsBackground = true }.Start();
        return lines;
    }
}
