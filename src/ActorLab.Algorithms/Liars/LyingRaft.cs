using ActorLab.Algorithms.Raft;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Liars;

/// <summary>Raft, unchanged, with a server that lies.</summary>
internal static class LyingRaft
{
    private const string Name = "lying-raft";
    private const string Summary = "Raft with servers that may lie, which it is not made for.";

    private static readonly Seq<string> Extensions = ["prevote", "leases", "sessions"];

    private static readonly LoyalAgreement Agreement = LoyalAgreement.Of<RaftState>(
        server => server.LastApplied, AppliedSince, StoreLies.Quote, server => server.Log.SnapshotIndex);

    public static ScenarioFamily Family { get; } = RaftScenario.Family with
    {
        Name = Name,
        Summary = Summary,
        Parameters =
        [
            new("servers", "how many servers", 3, 2, 9),
            new("candidates", "the checker lets only this many servers stand for election, from n1 on", 1, 1, 9),
            StoreLies.Clients,
            .. StoreLies.Parameters(Strategies([])),
            .. RaftScenario.Family.Parameters.Where(parameter => Extensions.Contains(parameter.Name)),
        ],
        Promises = _ => [],
        Build = given =>
        {
            var values = ScenarioArguments.Read(given.IsOn("clients") ? "" : "clients=0 prevote=0 lossy=0 operations=1 terms=1 rounds=1");
            foreach (var name in Extensions.Where(name => !given.IsOn(name)))
            {
                values = values.Set(name, 0);
            }

            var raft = new CheckWorld { Fifo = !given.IsOn("clients") }.ApplyTo(RaftScenario.Family.With(values.Set("servers", given["servers"])));
            var bounded = raft with
            {
                Constraint = world => raft.Constraint?.Invoke(world) != false
                    && world.All<RaftState>().Skip(given["candidates"]).All(server => server.State.Role == ServerRole.Follower),
            };
            return Betrayed(bounded, StoreLies.TraitorsOf(given, raft.Nodes, Strategies(raft.Nodes)));
        },
    };

    public static ClusterForm Form { get; } = (RaftOnCluster.Form with
    {
        Name = Name,
        Summary = Summary,
        Build = request => Betrayed(RaftOnCluster.Form.Build(request), default),
        FirstCommand = $"{Name} betray n1:two-faced",
        StorePaths = [$"/{Name}"],
        Membership = node => ($"{Name} remove {node}", $"{Name} add {node}"),
        Live = RaftOnCluster.Form.Live with
        {
            Mutants = [],
            Explain = (property, world) => Agreement.Explain(property, world) ?? RaftOnCluster.Form.Live.Explain(property, world),
        },
    }).WithBetray(RaftServer.RoleName, Strategies([]));

    private static Scenario Betrayed(Scenario raft, Map<NodeId, string> traitors) =>
        raft.WithTurncoats(RaftServer.RoleName, Strategies(raft.Nodes), traitors) with
        {
            Name = Name,
            Observers = [Agreement.Observer, RaftProperties.LeadersByTerm],
            Properties = [Agreement.Property, RaftProperties.ElectionSafety],
        };

    private static Seq<TraitorStrategy> Strategies(Set<NodeId> nodes) => StoreLies.Unsigned(
        nodes,
        forge: truth => truth is AppendEntries append
            ? append with { Entries = [.. append.Entries.Select(entry => new LogEntry(entry.Term, StoreLies.Forge(entry.Command)))] }
            : truth,
        stale: truth => truth switch
        {
            AppendEntries append => append with { Term = append.Term - 1 },
            AppendEntriesReply reply => reply with { Term = reply.Term - 1 },
            RequestVote request => request with { Term = request.Term - 1 },
            RequestVoteReply vote => vote with { Term = vote.Term - 1 },
            _ => truth,
        })
        .Add(new("double-vote", (_, _, truth) => [truth is RequestVoteReply vote ? vote with { VoteGranted = true } : truth]));

    private static IEnumerable<(long, object)> AppliedSince(RaftState server, long after)
    {
        for (var index = Math.Max(after, server.Log.SnapshotIndex) + 1; index <= server.LastApplied; index++)
        {
            yield return (index, server.Log[index].Command);
        }
    }
}
