using System.Text.RegularExpressions;
using ActorLab.BrowserCluster;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Playground;

/// <summary>
/// Requires that each outage of more than ten seconds has a stated cause, and is not green. An outage is a series of lost requests to the
/// accounts, or to the tickets.
/// That something waits or buffers is only a symptom: a cause says what it waits for, and why.
/// </summary>
internal sealed class OutageCauses(TruthScore score)
{
    private const long Second = 1_000_000;

    /// <summary>Losses that begin further apart are different outages.</summary>
    private const long MaxGap = 4 * Second;

    /// <summary>How long an outage may go on without a cause in view.</summary>
    private const long MaxUnexplained = 5 * Second;

    private const string OfAny = "as unreachable|no heartbeat from|still counts as reachable|all nodes have ended|separate clusters|"
        + "cannot join|forms a new (one|cluster)|no running node is a member|is paused|Down, and will shut down|shutting down, but still|"
        + "the journal|store of the leases|disturbs packets|does not answer the lab|No member of a cluster answers";

    private const string OfSingleton = @"[^.]*\. (n\d (takes over|offers it)|It (needs|can move|belongs)|They ask|There was no hand-over)";

    private static readonly (string Requests, string Causes)[] Parts =
    [
        ("account", $"{OfAny}|coordinator of accounts{OfSingleton}|is Up to run it|does not host this region|while the regions ask|"
            + "places no shard|must first read its state|has no singleton manager|is moving|still has .* assigned"),
        ("tickets", $"{OfAny}|singleton tickets{OfSingleton}|no manager that could start it|tickets.* its backoff supervisor"),
    ];

    private readonly Dictionary<string, Outage> _outages = [];
    private readonly Dictionary<string, List<long>> _explainedAt = Parts.ToDictionary(part => part.Requests, _ => new List<long>());

    public void Look(ClusterMoment moment)
    {
        foreach (var (requests, causes) in Parts)
        {
            if (Array.Exists(moment.Akka.Explanation, sentence => Regex.IsMatch(sentence.Text, causes)))
            {
                _explainedAt[requests].Add(moment.Time);
            }

            var lost = moment.Operations.Where(ended => ended.At > moment.Before?.Time && ended.Outcome != Outcome.Ok);
            foreach (var ended in lost.Where(ended => ended.Command.Contains(requests, StringComparison.Ordinal)))
            {
                Lose(requests, ended.At - (long)(ended.Millis * 1_000), moment);
            }
        }
    }

    private void Lose(string requests, long began, ClusterMoment moment)
    {
        if (!_outages.TryGetValue(requests, out var outage) || began - outage.To > MaxGap)
        {
            outage = _outages[requests] = new Outage(began);
        }

        var wasLong = outage.To - outage.From > 10 * Second;
        outage.To = Math.Max(outage.To, began);
        if (outage.To - outage.From <= 10 * Second)
        {
            return;
        }

        score.Outages += wasLong ? 0 : 1;
        if (moment.Verdicts.Select(verdict => verdict.Verdict).Worst() == VerdictKind.Holds)
        {
            score.Wrong.Add($"{moment.Name}: the verdict is green during an outage of {requests}.");
        }

        if (!outage.IsReported && !_explainedAt[requests].Exists(at => at >= began - MaxUnexplained))
        {
            outage.IsReported = true;
            var said = string.Join(" / ", moment.Akka.Explanation.Select(sentence => sentence.Text));
            score.Wrong.Add($"{moment.Name}: no cause for the outage of {requests} since {ClusterMoment.NameOf(outage.From)}: {said}");
        }
    }

    private sealed class Outage(long from)
    {
        public long From { get; } = from;

        public long To { get; set; } = from;

        public bool IsReported { get; set; }
    }
}
