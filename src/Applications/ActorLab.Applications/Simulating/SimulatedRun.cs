using System.Diagnostics;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>One job in a simulated world of its own: what a <see cref="ClusterRun"/> and a <see cref="TestRun"/> have in common.</summary>
/// <param name="hosts">The world, with the application that runs in it.</param>
/// <param name="job">What was asked for.</param>
/// <param name="scheduling">How the world chooses its steps.</param>
/// <param name="request">The run's name and duration, for its record.</param>
internal sealed class SimulatedRun(SimulatedHosts hosts, RunJob job, Scheduling scheduling, TestRequest request)
{
    private readonly TimeSpan _cpuAtStart = CpuTime(hosts.Postgres);

    public SimulatedHosts Hosts => hosts;

    public World World => hosts.World;

    public RunJob Job => job;

    public TestRequest Request { get; } = request with { OtherCommand = job.Report?.Command ?? "" };

    public RunRecording Recording { get; } = new(isFull: job.Report is not null);

    /// <summary>When the storm or the test began, on the world's clock.</summary>
    public TimeSpan Began { get; private set; }

    /// <summary>Adds what the run has cost so far, and the hash of its steps.</summary>
    public TestRecord Measured(TestRecord record) => record with
    {
        Began = DateTimeOffset.Now,
        Folder = job.Report?.Folder,
        TraceHash = $"{World.Log.Hash:x16}",
        Simulation = new(
            World.Log.Count,
            Math.Round(World.Now.TotalSeconds, 3),
            Math.Round((CpuTime(hosts.Postgres) - _cpuAtStart).TotalSeconds, 4))
        {
            Strategy = scheduling.FirstCome is null ? $"{scheduling.Strategy}".ToLowerInvariant() : "first-come",
            Reached = job.Report is null ? Reached.Take() : null,
        },
    };

    /// <summary>The record of a run that no judge has seen.</summary>
    public TestRecord Undecided(string why) => Measured(TestRecord.NotMade(Request.Name, Request.Seed, Request.Command(), why));

    /// <summary>The storm or the test begins now, so the time of the job's breakpoint counts from here.</summary>
    /// <param name="describe">Called if the run is stopped. It says what the nodes are doing.</param>
    public void Begin(Func<Breakpoint.Stop, string> describe)
    {
        Began = World.Now;
        switch (job.Breakpoint)
        {
            case Breakpoint.Stop stop:
                World.Breakpoint = (Began + stop.At, () => Stop(stop, describe(stop)));
                break;
            case Breakpoint.Fork fork:
                World.Breakpoint = (Began + fork.At, () => Dice.Salt = Dice.Scramble((ulong)fork.Seed));
                break;
            case Breakpoint.Debug debug when World.Acts is { } acts:
                acts.BreaksAt = Began + debug.At;
                break;
            case Breakpoint.Debug { At: { } at }:
                World.Breakpoint = (Began + at, Debugger.Break);
                break;
            default:
                break; // it runs to its end
        }
    }

    private static TimeSpan CpuTime(LockStepServer? server) =>
        Environment.CpuUsage.TotalTime + (server is null ? TimeSpan.Zero : LockStepServer.CpuTime);

    private void Stop(Breakpoint.Stop stop, string description) => World.End(
        new CannotSimulate($"Stopped at {stop.At.TotalSeconds:0.###} s, after step {World.Log.Count:N0}. {description}".TrimEnd()));
}
