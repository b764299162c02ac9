using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>A program, and what is done to it.</summary>
internal sealed record ProgramTest(UserProgram Program, ProgramWorkload Workload)
{
    public static readonly TimeSpan UsualRecovery = TimeSpan.FromSeconds(30);

    public TimeSpan Time { get; init; } = TimeSpan.FromSeconds(60);

    /// <summary>Operations a second, of all clients together; 0 for none.</summary>
    public double Rate { get; init; } = 5;

    public Latency Latency { get; init; } = Latency.None;

    public FaultPlan Faults { get; init; } = FaultPlan.None;

    /// <inheritdoc cref="Run.NeedsFault"/>
    public bool NeedsFault { get; init; }

    /// <inheritdoc cref="Run.RecoversWithin"/>
    public TimeSpan RecoversWithin { get; init; } = UsualRecovery;

    /// <summary>The time between the healing and the final reads; null for the workload's own.</summary>
    public TimeSpan? Settle { get; init; }

    /// <inheritdoc cref="ProgramCluster.InitLimit"/>
    public TimeSpan InitLimit { get; init; } = TimeSpan.FromSeconds(10);

    /// <summary>Told at once of what is wrong and does not end the run, on any thread.</summary>
    public Action<string> Warn { get; init; } = _ => { };

    /// <summary>Called before any node starts.</summary>
    public Action<ProgramCluster>? Watch { get; init; }
}

/// <summary>What came of a <see cref="ProgramTest"/>.</summary>
internal sealed record ProgramResult(RunResult Result, NetCounts Net, Router Router)
{
    /// <inheritdoc cref="ProgramRunNodes.Struck"/>
    public required IReadOnlyList<(long At, FaultAction Action)> Struck { get; init; }

    /// <inheritdoc cref="ProgramVerdict.Remarks"/>
    public IReadOnlyList<string> Remarks { get; init; } = [];

    /// <summary>The node that broke the protocol or exited; null if none did.</summary>
    public string? Culprit { get; init; }

    /// <summary>The end of its log, under a heading.</summary>
    public IReadOnlyList<string> LastLines { get; init; } = [];

    /// <summary>How many cores the lab's own process kept busy, from the first operation to the verdict, but for the wait.</summary>
    public double Cores { get; init; }
}

/// <summary>Starts a program's nodes, has the runner take them through a run, and ends them.</summary>
internal static class ProgramRun
{
    public const string Logs = KeptLogs.Name;
    public const string Disks = "node-data";

    private const int MaxComplaints = 3;

    /// <param name="test">What to do.</param>
    /// <param name="folder">Gets the nodes' logs and folders.</param>
    /// <param name="progress">Told what is going on.</param>
    /// <param name="stopped">Ends it early: what has happened is judged.</param>
    /// <exception cref="CommandFailed">The nodes did not start.</exception>
    /// <exception cref="OperationCanceledException">It was stopped before they had.</exception>
    public static async Task<ProgramResult> Do(ProgramTest test, string folder, Action<string> progress, CancellationToken stopped)
    {
        var (workload, complaints) = (test.Workload, 0);
        Directory.CreateDirectory(Path.Combine(folder, Logs));
        var cluster = new ProgramCluster(test.Program, workload, test.Latency)
        {
            FolderOf = node => Path.Combine(folder, Disks, node),
            LogOf = node => Path.Combine(folder, Logs, $"{node}.log"),
            InitLimit = test.InitLimit,
        };
        await using var nodes = new ProgramRunNodes(cluster, test.Warn);
        workload.Malformed += Complain;
        test.Watch?.Invoke(cluster);
        progress($"starting {Counted.Of(nodes.Ids.Count, "node")}");
        await nodes.Start(stopped).ConfigureAwait(false);

        // Without final reads, nothing else would show whether a node answers again after a fault.
        var probes = workload.Options.JudgesSilence
            || (workload.Options.IsStrict && workload.End.ReadLast is null && !test.Faults.Schedule.IsEmpty);
        var run = new Run(nodes, workload, test.Faults, workload.Judges)
        {
            Seed = workload.Options.Seed,
            Time = test.Time,
            Pace = test.Rate > 0 ? new Pace(workload.Clients.Count, test.Rate) { GapSeed = (int)workload.Options.Seed } : new Pace(0),
            NeedsFault = test.NeedsFault,
            RecoversWithin = test.RecoversWithin,
            Quiet = workload.End with { Settle = test.Settle ?? workload.End.Settle, Probes = probes },
        };
        var (cpu, watch) = (Environment.CpuUsage.TotalTime, Stopwatch.StartNew());
        var result = await Runner.Do(run, progress, stopped).ConfigureAwait(false);
        return new ProgramResult(ProgramVerdict.Of(result, workload), cluster.Router.Counts, cluster.Router)
        {
            Struck = [.. nodes.Struck],
            Remarks = [.. ProgramVerdict.Remarks(result, workload)],
            Culprit = nodes.Failure?.Node,
            LastLines = nodes.Failure is { } failure ? [.. nodes.LastLines(failure.Node)] : [],
            Cores = (Environment.CpuUsage.TotalTime - cpu) / (watch.Elapsed - SettledFor(run, result)),
        };

        void Complain(string sentence)
        {
            if (Interlocked.Increment(ref complaints) <= MaxComplaints)
            {
                test.Warn(sentence);
            }
        }
    }

    private static TimeSpan SettledFor(Run run, RunResult result) =>
        run.Quiet is { ReadLast: not null } quiet && result is { Recovery: not null, CutShort: null } ? quiet.Settle : TimeSpan.Zero;
}
