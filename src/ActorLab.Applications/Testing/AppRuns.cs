using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Lab;

namespace ActorLab.Applications;

/// <summary>Puts an application's run together and sums it up, whether its processes are real or simulated.</summary>
internal static class AppRuns
{
    public static readonly TimeSpan LeastRecovery = TimeSpan.FromSeconds(40);

    private const int UsersPerNode = 4;

    /// <exception cref="BadInput">No node has any.</exception>
    public static void RequireClients(Application application)
    {
        if (new AppWorkload(application).Clients.IsEmpty)
        {
            throw new BadInput("No node of the description takes operations: leave WithoutClients out for one of its programs.");
        }
    }

    /// <summary>With clients that keep asking.</summary>
    public static Run Of(IRunNodes nodes, AppWorkload workload, FaultPlan plan, TestRequest request, TimeSpan patience)
    {
        var users = request.Clients ?? (UsersPerNode * workload.Clients.Count);
        return new Run(nodes, workload, plan, AppJudges.Of(workload))
        {
            Seed = request.Seed,
            Time = request.Time,
            NeedsFault = request.NeedsFault(),
            Pace = new Pace(users, request.Rate ?? (users / workload.Think.TotalSeconds)),
            RecoversWithin = request.Recovery ?? RecoveryFor(patience),
        };
    }

    /// <summary>With the operations of a storm. After those, clients ask only to see the nodes recover.</summary>
    public static Run Of(
        IRunNodes nodes, Application application, AgentReports reports, Storm storm, TimeSpan? recovery, TimeSpan patience,
        Action<string> aiming)
    {
        var workload = new AppWorkload(application) { Script = storm.Operations };
        return new Run(nodes, workload, storm.Plan, AppJudges.Of(workload))
        {
            Seed = storm.Seed,
            Time = storm.Time,
            Pace = new Pace(workload.Clients.Count, workload.Clients.Count) { After = storm.Time },
            RecoversWithin = recovery ?? RecoveryFor(patience),
            Aimed = (target, stopped) => Task.WhenAll(storm.Aims.Select(aim => aim.Strike(reports, nodes.Ids, target, aiming, stopped))),
        };
    }

    public static TestRecord RecordOf(TestRequest request, Application application, AgentReports reports, RunResult result)
    {
        var promise = application.HasCluster
            ? $"{SingleInstanceJudge.Claim} After any faults the cluster becomes whole again, and no node crashes by itself."
            : "After any faults every key answers again, and no node crashes by itself.";
        return TestRecord.Of(request, promise, application.Nodes.Count, result) with
        {
            Application = new AppRecord(
                reports.Overrides.ToDictionary(), [.. reports.Warnings, .. Doubts(application, reports, result)],
                [.. reports.Decisions.Select(one => $"{(one.At - result.Began) / 1e6:0.0} s: {one.Sentence}.")]),
        };
    }

    /// <summary>A fault of the database opens the circuit breakers of all stores, so a correct program needs that much longer.</summary>
    /// <param name="patience">How long a cut must last before the cluster gives up on a node.</param>
    /// <param name="breakers">See <see cref="Agent.CircuitBreakers.LongestPause"/>.</param>
    public static TimeSpan RecoveryWithDatabase(TimeSpan patience, TimeSpan breakers) => RecoveryFor(patience) + breakers;

    /// <summary>The resolver decides, the others wait as long again, and then the shards move.</summary>
    private static TimeSpan RecoveryFor(TimeSpan patience) =>
        TimeSpan.FromSeconds(Math.Ceiling(Math.Max(LeastRecovery.TotalSeconds, 4 * patience.TotalSeconds)));

    /// <summary>What a verdict of "holds" does not say.</summary>
    private static IEnumerable<string> Doubts(Application application, AgentReports reports, RunResult result)
    {
        if (reports.FirstError is var (at, sentence) && at - result.Began < (result.Faults.FirstOrDefault()?.From ?? long.MaxValue))
        {
            yield return sentence;
        }

        if (application.Workloads.Count == 0)
        {
            yield return "The operations only asked for membership. Whether the application itself answers takes a description to judge.";
        }
    }
}
