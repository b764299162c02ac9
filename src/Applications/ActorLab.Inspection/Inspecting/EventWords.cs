using ActorLab.Agent;
using static ActorLab.Inspection.Phrases;

namespace ActorLab.Inspection;

/// <summary>Puts the nodes' events into plain words, and writes them to the chronicle.</summary>
internal sealed class EventWords(Chronicle chronicle)
{
    private const int MaxShards = 100_000;

    private readonly LoggedEvents _logged = new(chronicle);
    private readonly Dictionary<string, string> _shardHomes = [];
    private readonly List<(Heard Start, string From)> _moves = [];

    public void LearnNames(GossipView gossip)
    {
        foreach (var member in gossip.Members)
        {
            _logged.LearnName(member.Address, member.Node);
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
                _logged.Tell(heard);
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
        _logged.LearnName(address, member);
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
        var isCoordinator = RegionOf(path) is not null;
        var subject = isCoordinator ? "coordinator" : LastPartOf(path);
        var name = Capitalized(SingletonName(path, heard.Event.Role));
        var (label, text, logged) = heard.Event.Detail == "started"
            ? ($"{subject} on {node}", $"{name} starts on {node}.", "started singleton actor")
            : ($"{subject} stops", $"{name} stops on {node}.", "stopping singleton actor");
        var words = new AkkaEvent(AkkaEventKind.Singleton, label, text) { IsOfCoordinator = isCoordinator };
        chronicle.Add(heard, words, new LogClue(logged, $"{path}/", node));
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
