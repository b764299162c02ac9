using System.Text.RegularExpressions;
using ActorLab.BrowserCluster;
using ActorLab.Inspection;

namespace ActorLab.Tests.Playground;

/// <summary>
/// Requires that each countdown comes true if nothing changes. A change is a command, or that a node which the sentence speaks for comes
/// to see the members differently. The spreading of gossip is no change, unless the sentence has warned of it.
/// </summary>
internal sealed class Predictions(TruthScore score)
{
    private const long Second = 1_000_000;

    /// <summary>A countdown is rounded up, and the resolver looks once a second.</summary>
    private const long Tolerance = 3 * Second / 2;

    /// <summary>Akka lets a minority wait this long before it asks for the lease.</summary>
    private const long LeaseDelay = 2 * Second;

    /// <summary>A node that cannot reach the lease's store waits this long for its answer.</summary>
    private const long LeaseTimeout = 5 * Second;

    private const string When = @"(?:in (?<seconds>\d+) s|now)";

    private readonly List<Prediction> _open = [];

    public void Look(ClusterMoment moment)
    {
        _open.RemoveAll(prediction => IsSettled(prediction, moment));
        if (moment.Akka.Starved is not [])
        {
            return; // a starved node keeps no time
        }

        foreach (var sentence in moment.Akka.Explanation)
        {
            if (Read(sentence, moment) is { } prediction)
            {
                _open.Add(prediction with { Views = ViewsOf(prediction, moment) });
            }
        }
    }

    private static Prediction? Read(AkkaSentence sentence, ClusterMoment moment)
    {
        var text = sentence.Text;
        var plan = Regex.Match(text, $@"(?<node>n\d) .*its resolver \S+ (?<plan>.*?) {When}(?<rest>[^.]*\.(?: With it[^.]*)?)");
        if (plan.Success)
        {
            var node = plan.Groups["node"].Value;
            var downs = NamedFaults.In($"{plan.Groups["plan"]} {plan.Groups["rest"]}".Split(" downs ")[^1]);
            var unnamed = Regex.Match(plan.Value, @" and (\d+) more") is { Success: true } more ? int.Parse(more.Groups[1].Value) : 0;
            var isLease = text.Contains("competes for the lease", StringComparison.Ordinal);
            var mayRace = text.Contains("It must be quick", StringComparison.Ordinal);
            var leaseDelay = LeaseDelay + (moment.Faults.Cuts.Any(Workbench.LeaseLinks.Has) ? LeaseTimeout : 0);
            return Of(plan, [node], AkkaEventKind.Decision, isLease ? leaseDelay : 0, told =>
                (mayRace && told.Contains(ResolverSentences.Instability, StringComparison.Ordinal))
                || (isLease && told.Contains("did not get the lease", StringComparison.Ordinal))
                || DownedIn(told).SkipLast(unnamed).SequenceEqual(downs));
        }

        if (Regex.Match(text, $@"the resolver downs all members {When} \(down-all") is { Success: true } unstable)
        {
            return Of(unstable, sentence.Side, AkkaEventKind.Decision, 0, told => told.Contains("downs all", StringComparison.Ordinal));
        }

        if (Regex.Match(text, $@"^(?<name>The .*?) (?:has run|runs) nowhere.* (?<node>n\d) takes over {When} at") is { Success: true } next)
        {
            var start = $"{next.Groups["name"]} starts on {next.Groups["node"]}.";
            return Of(next, [next.Groups["node"].Value], AkkaEventKind.Singleton, 0, _ => true) with { Awaited = start, MayBeEarly = true };
        }

        return null;

        Prediction Of(Match match, string[] nodes, AkkaEventKind kind, long delay, Func<string, bool> isRight)
        {
            var due = moment.Time + (match.Groups["seconds"].Success ? long.Parse(match.Groups["seconds"].Value) * Second : 0);
            return new Prediction($"{moment.Name}: {text}", nodes, kind, due, due + delay + Tolerance, isRight);
        }
    }

    private static string[] DownedIn(string decision) =>
        NamedFaults.In(Regex.Match(decision, @"so it downs (?:all: )?([^.]*)").Groups[1].Value);

    private static string ViewsOf(Prediction prediction, ClusterMoment moment)
    {
        var hasWarned = prediction.Text.Contains("Reports are still coming in", StringComparison.Ordinal);
        var views =
            from node in moment.Akka.Nodes
            where prediction.Nodes.Contains(node.Name)
            let gossip = node.View?.Gossip
            let members = gossip?.Members.Select(member => $"{member.Node} {member.Status} {member.IsReachable}") ?? []
            let reports = gossip?.Suspicions.Select(report => $"{report}") ?? []
            select string.Join(' ', members.Concat(reports).Concat(hasWarned ? gossip?.SeenBy ?? [] : []));
        return string.Join('\n', views);
    }

    private bool IsSettled(Prediction prediction, ClusterMoment moment)
    {
        if (moment.Move != BrowserCluster.ClusterRun.TimePasses)
        {
            return true;
        }

        var told = Array.Find(moment.News, told => told.Kind == prediction.Kind && prediction.Nodes.Contains(told.SeenBy[0])
            && told.Text == (prediction.Awaited ?? told.Text));
        var isOnTime = prediction.MayBeEarly || told?.At >= prediction.Due - Tolerance;
        if (told is not null && isOnTime && prediction.IsRight(told.Text))
        {
            score.Predictions++;
            return true;
        }

        var hasChangedFirst = Array.Exists(moment.News, other => other.Kind == AkkaEventKind.Member && other.At < told?.At);
        if (hasChangedFirst || (told is null && ViewsOf(prediction, moment) != prediction.Views))
        {
            return true;
        }

        if (told is null && moment.Time <= prediction.Latest)
        {
            return false;
        }

        score.Predictions++;
        score.Wrong.Add($"{prediction.Text} But at {moment.Name}: {told?.Text ?? "nothing has happened."}");
        return true;
    }

    private sealed record Prediction(string Text, string[] Nodes, AkkaEventKind Kind, long Due, long Latest, Func<string, bool> IsRight)
    {
        /// <summary>The text of the event; null if any of its kind is meant.</summary>
        public string? Awaited { get; init; }

        public bool MayBeEarly { get; init; }

        public string Views { get; init; } = "";
    }
}
