using ActorLab.Algorithms.Consensus;
using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;

namespace ActorLab.Algorithms.Raft;

/// <summary>Raft on the live page: the logs as in the paper's Figure 6.</summary>
internal static class RaftLive
{
    public static LiveForm Form { get; } = KvLive.Form with
    {
        Legend = "Each box is a log entry and shows its term. Dashed entries are not committed on that server.",
        Rows = state => state is RaftState server ? [LogOf(server)] : [],
        Caption = state => state is RaftState server ? RaftOnCluster.WordFor(server.Role) : null,
        Collects = (state, _) => state is RaftState { Candidacy: { } votes } server
            ? new(server.Role == ServerRole.Candidate ? "votes" : "pre-votes", votes.Granted.Count, Quorums.Majority(server.Voters.Count))
            : null,
        Why = RaftWhy.Of,

        // The observers count entries from index 1, and a whole log tells them all that they need.
        JudgesFrom = disk => disk is not RaftDisk { Log.SnapshotIndex: > 0 },
        Explain = (property, world) =>
            property == RaftProperties.ElectionSafety.Name && world.Observed(RaftProperties.LeadersByTerm).TwoInOneTerm is { } two
                ? $"both {two.First} and {two.Second} had been elected in term {two.Term}"
                : null,
        Mutants =
        [
            new(RaftMutants.All.Single(mutant => mutant.Name == "forgets-its-vote"), nodes => $"servers={nodes} prevote=0",
                new LinkRule.Drop { Message = nameof(RaftMessage.AppendEntries) },
                new LinkRule.Delay { Message = nameof(RaftMessage.RequestVote), By = TimeSpan.FromMilliseconds(80) }),
            new(RaftMutants.All.Single(mutant => mutant.Name == "applies-retries-again"), nodes => $"servers={nodes}",
                new LinkRule.Duplicate { Message = nameof(StoreMessage.Request) }),
        ],
    };

    private static StateRow LogOf(RaftState server)
    {
        var log = server.Log;
        var row = StateRow.Tail("log", log.SnapshotIndex + 1, log.LastIndex, index =>
            new StateCell($"{log[index].Term}", log[index].Term, index > server.CommitIndex, KvLive.Describe(log[index].Command))
            {
                Label = $"{KvLive.WordFor(log[index].Command)}\nterm {log[index].Term}",
            });
        return row with { Note = $"term {server.CurrentTerm}, commit {server.CommitIndex}" };
    }
}
