using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Liars;

/// <summary>What the traitors of PBFT, Raft and Multi-Paxos have in common.</summary>
internal static class StoreLies
{
    public const string TwoFaced = "two-faced";
    public const string StaleView = "stale-view";
    public const string WrongDigest = "wrong-digest";
    public const string LieToClients = "lie-to-clients";

    private const string Forged = "forged";

    public static ScenarioParameter Clients { get; } =
        ScenarioParameter.Switch("clients", "a client on each node, for the simulator; off: one write and one election, for the checker");

    public static Seq<ScenarioParameter> Parameters(Seq<TraitorStrategy> strategies) =>
    [
        new("traitors", "how many nodes lie", 1, 0, 9),
        new("first", "the number of the first node that lies; the other traitors follow it", 1, 1, 9),
        new("strategy", $"how they lie: {string.Join(", ", strategies.Select((one, i) => $"{i} {one.Name}"))}", 0, 0, strategies.Count - 1),
    ];

    /// <exception cref="ArgumentException">There are too few nodes.</exception>
    public static Map<NodeId, string> TraitorsOf(ScenarioArguments given, Set<NodeId> nodes, Seq<TraitorStrategy> strategies) =>
        given["traitors"] >= nodes.Count
            ? throw new ArgumentException($"traitors={given["traitors"]} leaves no loyal node among {nodes.Count}: choose at most {nodes.Count - 1}.")
        : given["first"] > nodes.Count ? throw new ArgumentException($"first={given["first"]} names no node: the last one is {nodes[^1]}.")
        : Enumerable.Range(given["first"] - 1, given["traitors"]).ToMap(i => nodes[i % nodes.Count], _ => strategies[given["strategy"]].Name);

    /// <summary>The strategies for a protocol that signs nothing. It has no digests either, so <c>wrong-digest</c> alters the commands themselves.</summary>
    /// <param name="nodes">All nodes.</param>
    /// <param name="forge">A message with other commands in it.</param>
    /// <param name="stale">A message as if from the term before.</param>
    public static Seq<TraitorStrategy> Unsigned(Set<NodeId> nodes, Func<object, object> forge, Func<object, object> stale) =>
    [
        new(TwoFaced, (self, to, truth) => [TraitorStrategy.Deceives(nodes, self, to) ? forge(truth) : truth]),
        TraitorStrategy.Silent,
        new(StaleView, (_, _, truth) => [stale(truth)]),
        new(WrongDigest, (_, _, truth) => [forge(truth)]),
        new(LieToClients, (_, _, truth) => [truth switch
        {
            StoreMessage.Reply reply => reply with { Result = Forge(reply.Result) },
            StoreMessage.ReadReply reply => reply with { Result = Forge(reply.Result) },
            _ => truth,
        }]),
    ];

    public static LogCommand Forge(LogCommand command) =>
        command is LogCommand.Operation operation ? operation with { Command = Forge(operation.Command) } : command;

    public static KvCommand Forge(KvCommand command) => command switch
    {
        KvCommand.Put put => put with { Value = Forged },
        KvCommand.Append append => append with { Value = Forged },
        KvCommand.CompareAndSet cas => cas with { Value = Forged },
        _ => command,
    };

    /// <summary>A wrong answer of a kind that the client expects.</summary>
    public static KvReply Forge(KvReply reply) => reply switch
    {
        KvReply.Found or KvReply.Missing => new KvReply.Found(Forged),
        KvReply.Deleted deleted => new KvReply.Deleted(!deleted.Existed),
        KvReply.Appended appended => new KvReply.Appended(appended.Bytes + 1),
        KvReply.Swapped or KvReply.Differs => new KvReply.Differs(Forged),
        KvReply.Page => new KvReply.Page([new KvPair(Forged, Forged)], null),
        _ => reply,
    };

    public static string Quote(object command) => $"\"{KvLive.Describe(command)}\"";
}
