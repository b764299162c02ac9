using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

/// <summary>When a transfer of leadership is over for who asked, by what the server that took it knows.</summary>
public sealed class TransferEndTests
{
    private static readonly RaftState Before = Knows(2, "n1");

    [Theory]
    [InlineData("n3", 3, null, null, null)] // somebody stands
    [InlineData("n3", 2, "n1", null, null)] // not heard of yet
    [InlineData("n3", 3, "n3", 200, "n3 leads term 3.")]
    [InlineData("n1", 2, "n1", 200, "n1 leads term 2.")] // it led already
    [InlineData("n3", 4, "n2", 503, "n3 did not take over: n2 leads term 4.")]
    [InlineData("n3", 4, "n1", 503, "n3 did not take over: n1 leads term 4.")]
    [InlineData(null, 2, "n1", null, null)]
    [InlineData(null, 4, "n2", 200, "n2 leads term 4.")]
    [InlineData(null, 4, "n1", 503, "No other server took over: n1 leads term 4.")]
    public void A_transfer_ends_when_it_is_known_who_leads_the_new_term(string? to, long term, string? leader, int? status, string? sentence)
    {
        var command = new RaftChange.Transfer(to is null ? null : new NodeId(to));
        var answer = RaftAlgorithm.Value.OnCluster[0].FinalAnswerTo(command)!(Before, Knows(term, leader));
        Assert.Equal((status, sentence), (answer?.Status, (string?)(answer?.Body["says"] ?? answer?.Body["error"])));
    }

    [Fact]
    public void Other_changes_end_with_their_answer() =>
        Assert.Null(RaftAlgorithm.Value.OnCluster[0].FinalAnswerTo(new RaftChange.Remove(new NodeId("n3"))));

    private static RaftState Knows(long term, string? leader) =>
        new(new RaftDisk(term, null, Log.Empty)) { LeaderId = leader is null ? null : new NodeId(leader) };
}
