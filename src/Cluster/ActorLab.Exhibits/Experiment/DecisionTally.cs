using System.Text.RegularExpressions;
using ActorLab.Algorithms.Pbft;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Exhibits;

/// <summary>A node's decision, in words, and the length of the longest chain of messages between nodes that led to it.</summary>
public sealed record NodeDecision(string Words, int Delays);

/// <summary>Counts the messages between nodes and notes the decisions, in the turns of a run.</summary>
public sealed partial class DecisionTally(Scenario scenario)
{
    /// <summary>The value that the requests in <c>protocols.json</c> write to a replicated store.</summary>
    private const string Written = "blue";

    private readonly Dictionary<Address, int> _chainToActor = [];
    private readonly Dictionary<(Address From, Address To, object Message), int> _chainToMessage = [];

    public OrderedDictionary<NodeId, NodeDecision> Decisions { get; } = [];

    /// <summary>The name of each message.</summary>
    public List<string> Sent { get; } = [];

    /// <summary>Those of them that have arrived.</summary>
    public List<(string Name, NodeId From, NodeId To)> Arrived { get; } = [];

    public void Add(Happening turn)
    {
        var node = turn.Where.Node;
        var chain = _chainToActor.GetValueOrDefault(turn.Where);
        if (turn.Input is Input.Deliver letter && _chainToMessage.TryGetValue((letter.Sender, turn.Where, letter.Message), out var length))
        {
            chain = Math.Max(chain, length);
            _chainToActor[turn.Where] = chain;
            if (letter.Sender.Node != node)
            {
                Arrived.Add((MessageNames.Of(letter.Message), letter.Sender.Node, node));
            }
        }

        foreach (var send in turn.Effects.OfType<Effect.Send>().Where(send => scenario.Nodes.Contains(send.To.Node)))
        {
            var isRemote = send.To.Node != node;
            _chainToMessage[(turn.Where, send.To, send.Message)] = isRemote ? chain + 1 : chain;
            if (isRemote)
            {
                Sent.Add(MessageNames.Of(send.Message));
            }
        }

        if (!Decisions.ContainsKey(node) && DecisionIn(turn) is { } words)
        {
            Decisions.Add(node, new NodeDecision(words, chain));
        }
    }

    private static string? WriteIn(object store) =>
        Canonical.Text(store).Contains($"\"{Written}\"", StringComparison.Ordinal) ? "applies the write" : null;

    /// <summary>A log also gets entries that nobody asked for, so there only the requested write counts.</summary>
    private string? DecisionIn(Happening turn) => turn.After switch
    {
        RaftState server => WriteIn(server.Machine),
        ReplicaState replica => WriteIn(replica.Service),
        Algorithms.MultiPaxos.LearnerState learner => WriteIn(learner.Store),
        Algorithms.MultiPaxos.LeaderState => null,
        _ when scenario.Highlights?.Invoke(turn) is { Kind: HighlightKind.Decision } mark => TransactionId().Replace(mark.Text, ""),
        _ => scenario.Decision?.Invoke(turn.After) is { } value ? $"decides {value}" : null,
    };

    [GeneratedRegex(@" n\d+\.[\d.]+$")]
    private static partial Regex TransactionId();
}
