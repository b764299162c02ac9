using ActorLab.Agent;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Inspection;

/// <summary>
/// The <c>Ask</c>s that a program makes itself. If most of them get no answer although no fault is in force, the program does not work,
/// and the other checks have little to look at. A timeout may also be what the program expects, so the verdict is undecided, and never
/// broken. Safe for any thread.
/// </summary>
public sealed class ProgramRequests
{
    public const string Name = "Own Requests Are Answered";

    private const string Claim = "While no fault is in force, most of the program's own Asks are answered.";

    /// <summary>Enough for an hour of five busy nodes.</summary>
    private const int MaxReports = 100_000;

    /// <summary>A running lab is judged by its newest reports.</summary>
    private const int MaxRecent = 100;

    private readonly Lock _gate = new();
    private readonly Queue<(string Node, AskReport Report)> _reports = new();
    private readonly Queue<AskReport> _recentCalm = new();
    private long? _calmSince;

    /// <summary>How many requests some reports are about, and how many of those got no answer.</summary>
    public static (long Asked, long Unanswered) Count(IReadOnlyCollection<AskReport> reports) =>
        (reports.Sum(report => (long)report.Count), reports.Where(report => !report.IsAnswered).Sum(report => (long)report.Count));

    public static bool AreMostlyUnanswered(IReadOnlyCollection<AskReport> reports)
    {
        var (asked, unanswered) = Count(reports);
        return 2 * unanswered > asked;
    }

    /// <param name="calm">Requests that met no fault, and <see cref="AreMostlyUnanswered"/>.</param>
    public static string Explain(IReadOnlyCollection<AskReport> calm)
    {
        var (asked, unanswered) = Count(calm);
        return $"While no fault was in force, {unanswered:N0} of the program's {Counted.Of(asked, "Ask")} got no answer. "
            + $"The last one was of the type {calm.Last(report => !report.IsAnswered).Example}: check that its handler replies.";
    }

    /// <summary>All reports, each with the node that it is from.</summary>
    public List<(string Node, AskReport Report)> ToList()
    {
        lock (_gate)
        {
            return [.. _reports];
        }
    }

    /// <summary>For a running lab.</summary>
    /// <param name="calmSince">Since when all nodes are one cluster without a fault; null if that is not so.</param>
    public void Look(long? calmSince)
    {
        lock (_gate)
        {
            _calmSince = calmSince;
        }
    }

    public void Hear(string node, AskReport report)
    {
        lock (_gate)
        {
            Keep(_reports, (node, report), MaxReports);
            if (report.Began >= _calmSince)
            {
                Keep(_recentCalm, report, MaxRecent);
            }
        }
    }

    /// <summary>For a running lab.</summary>
    /// <returns>Null if enough were answered.</returns>
    public RunFinding? Verdict()
    {
        lock (_gate)
        {
            return AreMostlyUnanswered(_recentCalm)
            ? new(Name, Basis.Nodes, VerdictKind.Undecided, Explain(_recentCalm)) { Claim = Claim }
            : null;
        }
    }

    private static void Keep<T>(Queue<T> queue, T newest, int max)
    {
        queue.Enqueue(newest);
        if (queue.Count > max)
        {
            queue.Dequeue();
        }
    }
}
