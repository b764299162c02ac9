using System.Text.Json.Nodes;
using System.Text.RegularExpressions;

namespace ActorLab.Specs.ThreeHosts;

/// <summary>What came of a <see cref="FaultScript"/> on one host.</summary>
internal sealed partial class ScriptOutcome
{
    /// <param name="host">Its name.</param>
    /// <param name="decisions">The lab's sentence for each, and its time after the first fault.</param>
    /// <param name="views">For each survivor, the members that it knows.</param>
    public ScriptOutcome(string host, IEnumerable<(string Sentence, double Seconds)> decisions, IEnumerable<IEnumerable<JsonNode?>> views)
    {
        var ordered = decisions.Select(decision => (Text: WhoDownsWhom(decision.Sentence), decision.Seconds)).Order().ToList();
        var clusters = views.Select(members => string.Join(", ", members.Select(member => Describe(member!)).Order())).ToList();
        Host = host;
        Decisions = string.Join("; ", ordered.Select(decision => decision.Text));
        Seconds = [.. ordered.Select(decision => decision.Seconds)];
        Survivors = string.Join(" / ", clusters.Select(cluster => cluster == "" ? "a node in no cluster" : cluster).Distinct().Order());
    }

    public string Host { get; }

    /// <summary>In alphabetical order, such as "n1 downs n3; n3 downs n3".</summary>
    public string Decisions { get; }

    /// <summary>For each of the decisions, how long after the first fault it came.</summary>
    public double[] Seconds { get; }

    /// <summary>The members of each cluster that is left, such as "n1, n2 / n3".</summary>
    public string Survivors { get; }

    public override string ToString() =>
        $"{Host}: [{Decisions}] after [{string.Join("; ", Seconds.Select(time => $"{time:0.0}"))}] s, leaving [{Survivors}]";

    /// <summary>A status and a snapshot have different names for reachability.</summary>
    private static string Describe(JsonNode member)
    {
        var status = (string?)member["status"] == "Up" ? "" : $" {member["status"]}";
        var reachability = (bool?)(member["reachable"] ?? member["isReachable"]) == true ? "" : " unreachable";
        return $"{member["node"]}{status}{reachability}";
    }

    private static string WhoDownsWhom(string sentence) =>
        DecisionSentence().Match(sentence) is { Success: true } match ? match.Result("${by} downs ${downed}") : sentence;

    [GeneratedRegex(@"^(?<by>n\d) .*?downs (?:all: )?(?<downed>n\d(?:, n\d)*)")]
    private static partial Regex DecisionSentence();
}
