using ActorLab.Algorithms.Raft;
using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Tests.Raft;

/// <summary>The line of a step must not claim what the server did not do.</summary>
public sealed class RaftWhyTests
{
    private static readonly NodeId N1 = new("n1"), N2 = new("n2");

    private static readonly RaftState Candidate = new(RaftDisk.Empty with { CurrentTerm = 3, VotedFor = N1 })
    {
        Role = ServerRole.Candidate,
        Configuration = new(NodeId.Range(5), []),
        Candidacy = new Candidacy([N1], []),
    };

    private static readonly RaftState WithTwo = Candidate with { Candidacy = new Candidacy([N1, N2], []) };

    [Fact]
    public void A_new_vote_is_counted() =>
        Assert.Equal("counts the vote, and has 2 of the 3 that it needs", Why(Candidate, new RequestVoteReply(3, true), WithTwo));

    [Fact]
    public void A_repeated_vote_is_not() =>
        Assert.Equal("its count of votes stays the same", Why(WithTwo, new RequestVoteReply(3, true), WithTwo));

    [Fact]
    public void Nor_is_a_vote_of_an_earlier_term() =>
        Assert.Equal("ignores it: it is from the earlier term 2 (5.1)", Why(Candidate, new RequestVoteReply(2, true), Candidate));

    private static string? Why(RaftState before, RaftMessage message, RaftState after) =>
        RaftAlgorithm.Value.OnCluster[0].Live.Why(
            new Happening(new Address(N1, "server"), new Input.Deliver(new Address(N2, "server"), message), before, after, []));
}
