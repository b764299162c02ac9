using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Akka publishes no event for some things, and only logs them. This writes lines and events to the chronicle.</summary>
internal sealed class LoggedEvents(Chronicle chronicle)
{
    private const long SeriesGapMicros = 10_000_000;

    private readonly Dictionary<string, string> _namesByAddress = [];
    private readonly Dictionary<string, long> _lastLoggedAt = [];

    /// <summary>The nodes whose resolver has just announced instability. That is the reason for their next decision.</summary>
    private readonly HashSet<string> _unstable = [];

    public void LearnName(string address, string node) => _namesByAddress[address] = node;

    public void Tell(Heard heard)
    {
        // Akka logs the messages of the application's exceptions, and a link that only watches gets these lines too.
        heard = heard with { Event = heard.Event with { Detail = Workbench.Secrets.Hide(heard.Event.Detail) } };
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
        else if (heard.Event.Subject == "error")
        {
            TellFirstOfSeries(heard, new(AkkaEventKind.Error, $"error on {node}", $"{node} logs an error."));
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
            "BecomingOldest" => "is now the oldest, and waits until the previous one has handed over, or has been removed for a while",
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

        var reason = _unstable.Remove(heard.Node) ? ResolverSentences.Instability : heard.Event.Resolver switch
        {
            null => "",
            { Strategy: "lease-majority" } when decision.Name == "DownReachable" => "Its side did not get the lease.",
            var resolver => ResolverSentences.Rule(heard.Node, resolver),
        };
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
}
