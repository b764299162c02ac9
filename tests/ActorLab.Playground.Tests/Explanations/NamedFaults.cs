using System.Text.RegularExpressions;
using ActorLab.BrowserCluster;
using ActorLab.Core;

namespace ActorLab.Tests.Playground;

/// <summary>Requires that a sentence names no fault that was not injected.</summary>
internal sealed class NamedFaults(LeaseStore leases)
{
    /// <summary>One name, or several such as <c>n1, n2 and n3</c>.</summary>
    public const string Names = @"n\d(?:(?:, | and )n\d)*";

    private readonly HashSet<string> _stalled = [];
    private readonly HashSet<string> _ended = [];
    private readonly HashSet<string> _onBadLinks = [];
    private bool _hasJournalFault;

    public static string[] In(string text) => [.. Regex.Matches(text, @"\bn\d\b").Select(name => name.Value)];

    public void Look(ClusterMoment moment)
    {
        var line = moment.Move == ClusterRun.TimePasses ? "" : ActorLab.Playground.TimedMove.Parse(moment.Move).Line;
        _hasJournalFault |= !moment.Faults.OfJournals.IsEmpty;
        _onBadLinks.UnionWith(moment.Faults.Cuts.SelectMany(cut => In($"{cut.From} {cut.To}")));
        _onBadLinks.UnionWith(moment.Faults.Links.SelectMany(rule => In($"{rule}")));
        _stalled.UnionWith(
            moment.Akka.Nodes.Where(node => node.Life == NodeState.Paused).Select(node => node.Name).Concat(moment.Akka.Starved!));
        _ended.UnionWith(
            moment.Akka.Nodes.Where(node => node.Life == NodeState.Down || node.View?.HasEnded == true).Select(node => node.Name));
        if (line.StartsWith("node restart", StringComparison.Ordinal))
        {
            _ended.UnionWith(In(line));
        }
    }

    /// <returns>Null if there is none.</returns>
    public string? Objection(string text, ClusterMoment moment)
    {
        bool Has(string node, NodeState life) => Array.Exists(moment.Akka.Nodes, known => known.Name == node && known.Life == life);
        bool IsTroubled(string node) => _ended.Contains(node) || _stalled.Contains(node) || _onBadLinks.Contains(node);
        bool IsSpeakerTroubled() => IsTroubled(In(text)[0]);
        (string Pattern, Func<string, bool> IsTrue, string Objection)[] claims =
        [
            (@"(n\d) has ended", node => Has(node, NodeState.Down), "it runs"),
            (@"(n\d) is paused", node => Has(node, NodeState.Paused), "it is not paused"),
            (@"(n\d) has restarted", _ended.Contains, "it never ended"),
            (@"(n\d) is unreachable itself", node => IsTroubled(node) || IsSpeakerTroubled(), "nothing happened to it"),
            (@"(n\d and n\d) have reported each other", node => _onBadLinks.Contains(node) || _stalled.Count > 0, "their link is sound"),
            ($"yet ({Names}) ha(?:s|ve) seen", node => _onBadLinks.Contains(node) || _stalled.Count > 0, "no link of it was disturbed"),
            ($"(?:sees|no heartbeat from|cannot reach) ({Names})(?: as unreachable| for|;|, still)",
                node => IsTroubled(node) || IsSpeakerTroubled(), "nothing happened to it"),
            (@"^(n\d) .*got the lease", leases.Granted.Contains, "it did not get the lease"),
            (@"^(n\d) .*did not get the lease", leases.Denied.Contains, "it was not refused the lease"),
        ];
        foreach (var (pattern, isTrue, objection) in claims)
        {
            if (!Regex.Matches(text, pattern).SelectMany(match => In(match.Groups[1].Value)).All(isTrue))
            {
                return objection;
            }
        }

        if (_onBadLinks.Count == 0 && Regex.IsMatch(text, @"\b(links?|partition|network|cut|packets|some can reach)\b"))
        {
            return "no link was disturbed";
        }

        return !_hasJournalFault && _stalled.Count == 0 && text.Contains("journal", StringComparison.Ordinal) ? "no journal failed" : null;
    }
}
