using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Algorithms.Paxos;

/// <summary>
/// Single-decree Paxos on the cluster: a client, a proposer, an acceptor and a learner on each node, and one value for good.
/// <c>paxos</c> is the log of them.
/// </summary>
internal static class DecreeOnCluster
{
    private const string Name = "decree";

    public static ClusterForm Form { get; } = new(
        Name,
        "Single-decree Paxos: proposers, acceptors and learners that choose one value, for good.",
        request => request.Parameters.IsEmpty
            ? PaxosScenario.OnNodes(request.Nodes.Count) with { Name = Name }
            : throw new FormatException("This scenario takes no parameters: check:single-decree-paxos takes those of lab check."))
    {
        FirstCommand = "decree propose blue",
        Live = DecreeLive.Form,
        Test = new TestForm
        {
            Load = scenario => new ClientLoad(
                [.. scenario.Nodes.Select(node => new Address(node, Client.RoleName))],
                (_, client, number) => new Invoke(number, new Wish($"{client.Node}-{number}"))),
        },
        Operations = PaxosOperations.OfClients,
        Inspectors = Map.Of<string, Inspector>(
            ("proposer", Inspect),
            ("acceptor", Inspect),
            ("learner", Inspect),
            (Client.RoleName, Inspect)),
        Reads = command => command is Wish { Value: null },
        Answer = reply => OperationAnswer.Ok(new JsonObject { ["chosen"] = ((Decision)reply).Value }),
        Show = (c, body) => c.Line((string?)body["chosen"] switch
        {
            null => "nothing is chosen, as far as this node knows",
            "" => "chosen: the empty text", // a value like others, as it is in the store
            var value => $"chosen: {value}",
        }),
    };

    private static Seq<Fact> Inspect(object state) => state switch
    {
        ProposerState proposer =>
        [
            new("phase", proposer.Phase.ToString().ToLowerInvariant()),
            new("round", proposer.Disk.Round),
            new("asked for", proposer.Value ?? "nothing"),
        ],
        AcceptorState { Disk: var disk } =>
        [
            new("promised", disk.Promised?.ToString() ?? "nothing"),
            new("accepted", disk.Accepted is { } accepted ? $"{accepted.Value} under {accepted.Number}" : "nothing"),
        ],
        LearnerState learner => [new("learned", learner.Learned ?? "nothing")],
        ClientState client => [new("waiting", client.Waiting.Count)],
        _ => [],
    };
}
