using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.MultiPaxos;

/// <summary>Multi-Paxos on the cluster, under the name <c>paxos</c>: each role on all nodes, or where its parameters place it.</summary>
internal static class MultiPaxosOnCluster
{
    /// <summary>The kinds of roles that can be placed: their parameter holds the numbers of the nodes as digits, 135 for n1, n3 and n5.</summary>
    public static readonly Seq<string> Kinds = ["leaders", "acceptors", "learners", "clients"];

    public static ClusterForm Form { get; } = new(
        "paxos",
        "Multi-Paxos: leaders, acceptors and learners that replicate the same key-value store as Raft.",
        request => MultiPaxosScenario.Of(PlacesOf(request), MultiPaxosOptions.Default) with { Name = "paxos" })
    {
        Live = MultiPaxosLive.Form,
        FirstCommand = "paxos put greeting hello",
        Operations = KvOperations.For(MultiPaxosPlaces.ClientRole),
        Inspectors = Map.Of<string, Inspector>(
            (MultiPaxosPlaces.LeaderRole, Inspect),
            (MultiPaxosPlaces.AcceptorRole, Inspect),
            (MultiPaxosPlaces.LearnerRole, Inspect),
            (MultiPaxosPlaces.ClientRole, KvOnCluster.ClientFacts)),
        Leading = new Leading(MultiPaxosPlaces.LeaderRole, "phase", "leading", "round") { NewsIn = NewsIn },
        Status = MultiPaxosStatus.Form,
        Reads = KvOnCluster.Reads,
        Show = KvShow.Show,
        StorePaths = ["/paxos"],
        Places = Kinds,
        Parameters = Kinds.Select(kind => ScenarioParameter.Nodes(kind, $"the nodes with {kind}")).ToSeq(),
        Answer = KvOnCluster.Answer,
    };

    private static string? NewsIn(string text) => text.Split(' ', 2)[0] switch
    {
        "heartbeat" or "quorum" => "",
        nameof(MultiPaxosMessage.Heartbeat) or nameof(MultiPaxosMessage.Renew) or nameof(MultiPaxosMessage.Renewed) => "",
        nameof(MultiPaxosMessage.Learned) => text,
        _ => null,
    };

    private static MultiPaxosPlaces PlacesOf(ScenarioRequest request) => new(
        request.NodesOf("leaders"), request.NodesOf("acceptors"), request.NodesOf("learners"), request.NodesOf("clients"));

    private static Seq<Fact> Inspect(object state) => state switch
    {
        LeaderState leader =>
        [
            new("phase", leader.Phase.ToString().ToLowerInvariant()),
            new("ballot", leader.Highest?.ToString()),
            new("round", leader.Disk.Round),
            new("leader", leader.LeaderId?.Name),
            new("open", leader.Leadership?.Open.Count ?? 0),
        ],
        AcceptorState acceptor =>
        [
            new("promised", acceptor.Disk.Promised?.ToString()),
            new("votes", acceptor.Disk.Votes.Count),
        ],
        LearnerState learner =>
        [
            new("log", learner.Disk.Ledger.Count),
            new("keys", learner.Store.Machine.Values.Count),
        ],
        _ => [],
    };
}
