using System.Collections.Frozen;

namespace ActorLab.Cluster;

/// <summary>The links between this node and all others, while rules are in force.</summary>
internal sealed class LinkLines(NodeId here, IEnumerable<NodeId> peers, Func<FaultPlan> plan) : IDisposable
{
    private readonly FrozenDictionary<NodeId, LinkLine> _lines = peers.Where(peer => peer != here)
        .ToFrozenDictionary(peer => peer, peer => new LinkLine(new Link(here, peer), () => plan().IsCut(here, peer)));

    private readonly FrozenDictionary<NodeId, LinkLine> _arrivals = peers.Where(peer => peer != here)
        .ToFrozenDictionary(peer => peer, peer => new LinkLine(new Link(peer, here), () => plan().IsCut(peer, here)));

    private IEnumerable<LinkLine> All => _lines.Values.Concat(_arrivals.Values);

    public LinkLine? Find(NodeId peer) => _lines.GetValueOrDefault(peer);

    /// <summary>For letters to sharded entities. Their sender does not know which link they will take, so they meet its rules on arrival.</summary>
    public LinkLine? FindArrivals(NodeId peer) => _arrivals.GetValueOrDefault(peer);

    public void Obey(FaultPlan plan)
    {
        foreach (var (peer, line) in _lines)
        {
            line.Obey(plan.RulesFor(here, peer));
            _arrivals[peer].Obey(plan.RulesFor(peer, here));
        }
    }

    /// <inheritdoc cref="LinkLine.Close" />
    public void Close()
    {
        foreach (var line in All)
        {
            line.Close();
        }

        Dispose();
    }

    public void Dispose()
    {
        foreach (var line in All)
        {
            line.Dispose();
        }
    }

    public (IReadOnlyList<RuleCount> Rules, IReadOnlyList<LineStatus> Lines) Read()
    {
        var rules = new List<RuleCount>();
        var lines = new List<LineStatus>();
        foreach (var (peer, line) in _lines.OrderBy(entry => entry.Key))
        {
            var (counts, waiting, bytes, noRoom) = line.Read();
            rules.AddRange(counts.Select(count => new RuleCount(count.Rule, peer.Name, count.Seen, count.Hit)));
            lines.Add(new LineStatus(peer.Name, waiting, bytes, noRoom));
        }

        foreach (var (peer, line) in _arrivals.OrderBy(entry => entry.Key))
        {
            var (counts, waiting, bytes, noRoom) = line.Read();
            rules.AddRange(counts.Where(count => count.Seen > 0).Select(count => new RuleCount(count.Rule, here.Name, count.Seen, count.Hit) { From = peer.Name }));
            lines.AddRange(waiting + noRoom > 0 ? [new LineStatus(here.Name, waiting, bytes, noRoom) { From = peer.Name }] : []);
        }

        return (rules, lines);
    }
}
