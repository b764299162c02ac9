using System.Diagnostics;
using ActorLab.Lab;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// One job in a simulated world of its own: what a <see cref="ClusterRun"/> and a <see cref="TestMethodRun"/> have in common.
/// </summary>
/// <param name="application">What runs.</param>
/// <param name="job">What was asked for.</param>
/// <param name="time">How long the faults go on.</param>
/// <param name="scratch">For the files of this run. No other run has its name.</param>
/// <param name="postgres">Null without <c>--store postgres</c>.</param>
internal sealed class SimulatedRun(Application application, SimulationJob job, TimeSpan time, string scratch, LockStepServer? postgres)
{
    private readonly TimeSpan _cpuAtStart = CpuTime(postgres);

    public Application Application => application;

    public SimulationJob Job => job;

    public World World => Hosts.World;

    /// <summary>Null for a cluster.</summary>
    public string? Test => job.Test ?? application.Request.Test;

    public SimulatedHosts Hosts { get; } = new(
        application, job.Seed, scratch, job.LoadsAfresh || application.Request.LoadsAfresh, job.StormOptions.SchedulingOf(job.Seed) with
        {
            FirstCome = job.FirstCome,
            HasTrail = application.Request.IsTestProject,
            IsTold = job.IsTold,
        })
    {
        Postgres = postgres,
    };

    /// <summary>On the world's clock.</summary>
    public TimeSpan StormBegan { get; private set; }

    /// <inheritdoc cref="SimulationOutcome.Rows"/>
    public List<StoryRow> Rows { get; set; } = [];

    /// <inheritdoc cref="SimulationOutcome.Answers"/>
    public Dictionary<string, string?>? Answers { get; private set; }

    public RunRecording Recording { get; } = new(isFull: job.Folder is not null);

    public TestRequest Request { get; } = new(job.Test ?? application.Name, new Dictionary<string, string>(), job.Seed, time)
    {
        OtherCommand = job.Command,
    };

    /// <summary>Adds what the run has cost so far, and the hash of its steps.</summary>
    public TestRecord Measured(TestRecord record) => record with
    {
        Began = DateTimeOffset.Now,
        Folder = job.Folder,
        TraceHash = $"{World.Log.Hash:x16}",
        Simulation = new(
            World.Log.Count,
            Math.Round(World.Now.TotalSeconds, 3),
            Math.Round((CpuTime(Hosts.Postgres) - _cpuAtStart).TotalSeconds, 4))
        {
            Strategy = job.FirstCome is null ? $"{job.StormOptions.SchedulingOf(job.Seed).Strategy}".ToLowerInvariant() : "first-come",
            Reached = job.Folder is null ? Reached.Take() : null,
        },
    };

    /// <summary>The record of a run that no judge has seen.</summary>
    public TestRecord Undecided(string why) => Measured(TestRecord.NotMade(Request.Name, Request.Seed, Request.Command(), why));

    /// <summary>
    /// The storm or the test begins now. At the job's time it breaks into the debugger, goes on under another seed, or ends.
    /// </summary>
    /// <param name="describe">Says what the nodes are doing.</param>
    /// <param name="look">Asks each node a route; null if there are no nodes.</param>
    public void SetBreakpoint(Func<string> describe, Func<string, Dictionary<string, string?>>? look = null)
    {
        StormBegan = World.Now;
        if (job.WaitsForDebugger && World.Acts is { } acts)
        {
            acts.BreaksAt = StormBegan + job.Until;
            return;
        }

        World.Breakpoint = job.Until is not { } until ? null : (World.Now + until, Arrive);

        void Arrive()
        {
            if (job.ForkSeed is { } seed)
            {
                Dice.Salt = Dice.Scramble((ulong)seed);
            }
            else if (job.WaitsForDebugger)
            {
                Debugger.Break();
            }
            else
            {
                Answers = job.Question is null ? null : look?.Invoke(job.Question);
                World.End(new CannotSimulate(
                    $"Stopped at {job.Until!.Value.TotalSeconds:0.###} s, after step {World.Log.Count:N0}. {describe()}".TrimEnd()));
            }
        }
    }

    private static TimeSpan CpuTime(LockStepServer? server) =>
        Environment.CpuUsage.TotalTime + (server is null ? TimeSpan.Zero : LockStepServer.CpuTime);
}
