using ActorLab.Agent;
using static ActorLab.Applications.Phrases;

namespace ActorLab.Applications;

/// <summary>Puts the nodes' events into plain words, and writes them to the chronicle.</summary>
internal sealed class EventWords(Chronicle chronicle)
{
    private const int MaxShards = 100_000;
    private const long SeriesGapMicros = 10_000_000;

    private readonly Dictionary<string, string> _namesByAddress = [];
    private readonly Dictionary<string, string> _shardHomes = [];
    private readonly Dictionary<string, long> _lastLoggedAt = [];
    private readonly List<(Heard Start, string From)> _moves = [];

    /// <summary>The nodes whose resolver has just announced instability. That is the reason for their next decision.</summary>
    private readonly HashSet<string> _unstable = [];

    public void LearnNames(GossipView gossip)
    {
        foreach (var member in gossip.Members)
        {
            _namesByAddress[member.Address] = member.Node;
        }
    }

    /// <param name="events">In the order of time.</param>
    public void Tell(List<Heard> events)
    {
        foreach (var heard in events)
        {
            if (heard.Event.Kind is not (NodeEvent.Shard or NodeEvent.Log))
            {
                TellMoves();
            }

            Tell(heard);
        }

        TellMoves();
    }

    private void Tell(Heard heard)
    {
        var (node, told, subject) = (heard.Node, heard.Event, heard.Event.Subject);
        switch (told.Kind)
        {
            case NodeEvent.Log:
                TellLine(heard);
                break;
            case NodeEvent.Member:
                TellMember(heard);
                break;
            case NodeEvent.Reachability:
                var kind = told.Detail == "reachable" ? AkkaEventKind.Reachable : AkkaEventKind.Unreachable;
                chronicle.Add(
                    heard, new(kind, $"{subject} {told.Detail}", $"{node} now sees {subject} as {told.Detail}."),
                    new LogClue($"as {told.Detail.ToUpperInvariant()}", $"{told.Address},"), $"{subject} {told.Detail}");
                break;
            case NodeEvent.Leader:
                var text = $"{node} now sees {(subject == node ? "itself" : subject)} as the leader.";
                chronicle.Add(
                    heard, new(AkkaEventKind.Leader, $"{subject} leads", text),
                    new LogClue("is the new leader", Node: subject), $"{subject} leads");
                break;
            case NodeEvent.Quarantine:
                chronicle.Add(
                    heard,
                    new(AkkaEventKind.Quarantine, $"{subject} quarantined", $"{node} quarantines {subject}: it refuses that incarnation."),
                    new LogClue($"[{told.Address}]", "now quarantined"), $"{subject} {told.Uid} quarantined");
                break;
            case NodeEvent.Ended:
                chronicle.Add(
                    heard, new(AkkaEventKind.Member, $"{node} shuts down", $"{node} shuts down its part of the cluster."),
                    new LogClue("Shutting down", Node: node));
                break;
            case NodeEvent.Singleton:
                TellSingleton(heard);
                break;
            case NodeEvent.Shard:
                NoteShard(heard);
                break;
            case NodeEvent.Restart:
                var restart = $"{subject} on {node} is restarted by its supervisor, because of {told.Detail}.";
                chronicle.Add(heard, new(AkkaEventKind.Restart, $"{LastPartOf(subject)} restarted", restart));
                break;
            default:
                break; // from a node of a newer lab
        }
    }

    private void TellMember(Heard heard)
    {
        var (member, status, address) = (heard.Event.Subject, heard.Event.Detail, heard.Event.Address ?? "");
        _namesByAddress[address] = member;
        var moved = new LogClue($"moving node [{address}] to [{status}]");
        var marked = new LogClue($"[{address}] as [{status}]");
        var (meaning, clue) = status switch
        {
            "Joining" => (": the leader has yet to make it a full member", new LogClue($"[{address}] is JOINING")),
            "WeaklyUp" => (": it takes part, but gets no singleton until it is Up", moved),
            "Up" => (": it is a full member", moved),
            "Leaving" => (": it was asked to leave the cluster", marked),
            "Exiting" => (": all have seen that it leaves, so it can shut down", moved),
            "Down" => (": this is final, and only a restart can bring it back", marked),
            _ => (" from the members", new LogClue("Leader is removing", $"[{address}]")),
        };
        var words = new AkkaEvent(AkkaEventKind.Member, $"{member} {status}", $"{member} is {status}{meaning}.");
        chronicle.Add(heard, words, clue, $"{member} {heard.Event.Uid} {status}");
    }

    private void TellSingleton(Heard heard)
    {
        var (node, path) = (heard.Node, heard.Event.Subject);
        var label = RegionOf(path) is null ? LastPartOf(path) : "coordinator";
        var name = Capitalized(SingletonName(path));
        if (heard.Event.Detail == "started")
        {
            var clue = new LogClue("started singleton actor", $"{path}/", node);
            chronicle.Add(heard, new(AkkaEventKind.Singleton, $"{label} on {node}", $"{name} starts on {node}."), clue);
        }
        else
        {
            var clue = new LogClue("stopping singleton actor", $"{path}/", node);
            chronicle.Add(heard, new(AkkaEventKind.Singleton, $"{label} stops", $"{name} stops on {node}."), clue);
        }
    }

    /// <summary>Akka publishes no event for some things, and only logs them.</summary>
    private void TellLine(Heard heard)
    {
        var (node, line) = (heard.Node, heard.Event.Detail);
        chronicle.Add(new AkkaLogLine(heard.At, node, heard.Event.Subject, line));
        if (line.StartsWith("SBR detected instability", StringComparison.Ordinal))
        {
            _unstable.Add(node);
        }
        else if (line.Contains("Trying to register to coordinator", StringComparison.Ordinal))
        {
            TellOfRegistration(heard);
        }
        else if (ResolverWords.Between(line, "ClusterSingletonManager state change [", "]") is { Length: > 0 } change)
        {
            TellOfHandOver(heard, change.Split(" -> ")[^1]);
        }
        else if ((DecisionIn(heard) ?? EventIn(node, line)) is { } words)
        {
            chronicle.Add(heard, words, new LogClue(line, Node: node));
        }
    }

    /// <summary>A region logs this at each attempt.</summary>
    private void TellOfRegistration(Heard heard)
    {
        var region = $"The region {heard.Event.Detail.Split(':')[0]} on {heard.Node}";
        TellFirstOfSeries(heard, new(AkkaEventKind.Shards, "no coordinator", $"{region} has no answer from its coordinator."));
    }

    /// <summary>A phase may be too short for any snapshot. Each manager of a node logs it, and the line does not say which one.</summary>
    private void TellOfHandOver(Heard heard, string state)
    {
        var meaning = state switch
        {
            "WasOldest" => "is no longer the oldest, and asks the next one to take its singletons",
            "BecomingOldest" => "is now the oldest, and waits until the previous one has handed over or is removed",
            "HandingOver" => "hands over: a singleton must stop there before it starts elsewhere",
            _ => null,
        };
        if (meaning is not null)
        {
            TellFirstOfSeries(heard, new(AkkaEventKind.Singleton, $"{heard.Node} {state}", $"{heard.Node} {meaning}."));
        }
    }

    private void TellFirstOfSeries(Heard heard, AkkaEvent words)
    {
        var isRepeated = _lastLoggedAt.TryGetValue(words.Text, out var last) && heard.At - last < SeriesGapMicros;
        _lastLoggedAt[words.Text] = heard.At;
        if (!isRepeated)
        {
            chronicle.Add(heard, words, new LogClue(heard.Event.Detail, Node: heard.Node));
        }
    }

    private AkkaEvent? DecisionIn(Heard heard)
    {
        var decision = ResolverWords.ReadByAddress(
            heard.Node, heard.At, heard.Event.Detail, address => _namesByAddress.GetValueOrDefault(address, address));
        if (decision is not { Downed.Count: > 0 })
        {
            return null;
        }

        var reason = _unstable.Remove(heard.Node)
            ? "The network did not become stable within the time that down-all-when-unstable allows."
            : ResolverWords.Reason(heard.Resolver?.Strategy ?? "", heard.Resolver?.Role, decision.Name);
        var downed = Listed(decision.Downed.Select(name => name == heard.Node ? "itself" : name));
        return new AkkaEvent(AkkaEventKind.Decision, $"{heard.Node} downs {downed}", $"{decision.Sentence}. {reason}".TrimEnd());
    }

    private static AkkaEvent? EventIn(string node, string line)
    {
        if (ResolverWords.Between(line, ": Starting rebalance for shards [", "]") is { Length: > 0 } shards)
        {
            var text = $"The coordinator on {node} starts a rebalance: it moves {ShardsOf(line.Split(':')[0], shards.Split(", "))}.";
            return new AkkaEvent(AkkaEventKind.Shards, "rebalance", text);
        }

        if (line.Contains("Leader can currently not perform", StringComparison.Ordinal))
        {
            var text = $"The leader {node} cannot move members to Up or remove them, because gossip does not converge.";
            return new AkkaEvent(AkkaEventKind.Leader, $"{node} blocked", text);
        }

        return line.Contains("and forming a new cluster", StringComparison.Ordinal)
            ? new AkkaEvent(AkkaEventKind.Member, $"{node} forms a cluster", $"{node} joins itself, and so forms a new cluster.")
            : null;
    }

    private static string ShardsOf(string region, string[] shards)
    {
        Array.Sort(shards, Views.CompareNames);
        return $"{(shards.Length == 1 ? "shard" : "shards")} {Listed(shards)} of {region}";
    }

    private void NoteShard(Heard start)
    {
        var shard = $"{start.Event.Subject}/{start.Event.Detail}";
        if (_shardHomes.TryGetValue(shard, out var from) && from != start.Node)
        {
            _moves.Add((start, from));
        }

        if (from is not null || _shardHomes.Count < MaxShards)
        {
            _shardHomes[shard] = start.Node;
        }
    }

    /// <summary>Shards that go the same way together are one event.</summary>
    private void TellMoves()
    {
        if (_moves.Count == 0)
        {
            return;
        }

        foreach (var way in _moves.GroupBy(move => $"{move.From} {move.Start.Node} {move.Start.Event.Subject}"))
        {
            var (first, from) = way.First();
            string[] shards = [.. way.Select(move => move.Start.Event.Detail)];
            var text = $"{first.Node} starts {ShardsOf(first.Event.Subject, shards)}, last seen on {from}.";
            chronicle.Add(first, new(AkkaEventKind.Shards, $"{Counted(shards.Length, "shard")} to {first.Node}", text));
        }

        _moves.Clear();
    }
}
