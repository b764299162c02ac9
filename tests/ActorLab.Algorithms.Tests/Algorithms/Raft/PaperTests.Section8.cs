using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Raft;
using ActorLab.Core;

namespace ActorLab.Tests.Raft;

/// <summary>The claims of section 8, client interaction, and of thesis chapter 6.</summary>
public sealed class PaperTestsSection8
{
    private static readonly KvCommand GetA = new KvCommand.Get("a");

    [Fact]
    public void Section_8_a_new_leader_begins_with_a_no_op()
    {
        var server = new OneServer(3, OneServer.DiskOf(1, 1)).Lead();
        Assert.Equal(new LogEntry(2, LogCommand.NoOp.Instance), server.State.Log[2]);
    }

    [Fact]
    public void Section_8_a_server_that_is_not_leader_rejects_and_names_the_leader_it_heard_last()
    {
        var server = new OneServer(3).Hear(2, new RaftMessage.AppendEntries(1, 0, 0, default, 0, 1)).Forget();
        server.HearPut(7, "a", "1").HearClient(new StoreMessage.Read(8, GetA)).HearClient(new StoreMessage.FindLeader());
        Assert.Equal(
            [
                new StoreMessage.NotLeader(Access.Write, 7, 1, new NodeId("n2")),
                new StoreMessage.NotLeader(Access.Read, 8, 1, new NodeId("n2")),
            ],
            server.SentToClient<StoreMessage.NotLeader>());
        Assert.Equal(new StoreMessage.LeaderIs(1, new NodeId("n2")), Assert.Single(server.SentToClient<StoreMessage.LeaderIs>()));
    }

    [Fact]
    public void Section_8_the_client_of_a_node_hears_of_every_change_of_leader()
    {
        var server = new OneServer(3).Forget().Hear(2, new RaftMessage.AppendEntries(1, 0, 0, default, 0, 1));
        server.Hear(2, new RaftMessage.AppendEntries(1, 0, 0, default, 0, 2)).Expire("lease");
        server.Hear(3, new RaftMessage.AppendEntries(2, 0, 0, default, 0, 1));
        Assert.Equal(
            [
                new StoreMessage.LeaderIs(1, new NodeId("n2")),
                new StoreMessage.LeaderIs(1, null),
                new StoreMessage.LeaderIs(2, new NodeId("n3")),
            ],
            server.SentToClient<StoreMessage.LeaderIs>());
    }

    [Fact]
    public void Section_8_a_command_that_is_retried_applies_once_and_gets_the_first_answer_again()
    {
        var server = OneServer.LeaderWithSession(3);
        var append = new StoreMessage.Request(2, 1, 1, new KvCommand.Append("a", "x"));
        server.HearClient(append).HearClient(append).HearMatch(2, 3).HearMatch(2, 4);
        Assert.Equal("x", server.State.Machine.Values["a"]);
        Assert.Equal(
            [new StoreMessage.Reply(2, 1, new KvReply.Appended(1)), new StoreMessage.Reply(2, 1, new KvReply.Appended(1))],
            server.SentToClient<StoreMessage.Reply>());
    }

    [Fact]
    public void Section_8_the_next_leader_answers_for_an_entry_of_the_one_before()
    {
        var log = Log.Empty
            .Add(new LogEntry(1, new LogCommand.OpenSession(Client, 5)))
            .Add(new LogEntry(1, new LogCommand.Operation(Client, 1, 1, 1, new KvCommand.Put("a", "1"))));
        var server = new OneServer(3, new RaftDisk(1, null, log)).Lead().HearMatch(2, 3);
        Assert.Equal(new StoreMessage.SessionOpened(5, 1), Assert.Single(server.SentToClient<StoreMessage.SessionOpened>()));
        Assert.Equal(new StoreMessage.Reply(1, 1, new KvReply.Done()), Assert.Single(server.SentToClient<StoreMessage.Reply>()));
    }

    [Fact]
    public void Section_8_a_leader_that_applies_its_log_again_answers_only_what_a_client_still_waits_for()
    {
        var log = Log.Empty.Add(new LogEntry(1, new LogCommand.OpenSession(Client, 5)));
        for (var number = 1; number <= 3; number++)
        {
            log = log.Add(new LogEntry(
                1, new LogCommand.Operation(Client, 1, number, FirstOutstanding: number, new KvCommand.Put("a", $"{number}"))));
        }

        var server = new OneServer(3, new RaftDisk(1, null, log)).Lead().HearMatch(2, 5);
        Assert.Equal("3", server.State.Machine.Values["a"]);
        Assert.Equal(new StoreMessage.Reply(1, 3, new KvReply.Done()), Assert.Single(server.SentToClient<StoreMessage.Reply>()));
    }

    [Fact]
    public void Thesis_6_3_a_session_has_the_index_of_its_registration_and_an_unknown_one_is_reported()
    {
        var server = new OneServer(3).Lead().HearClient(new StoreMessage.OpenSession(9));
        server.HearMatch(2, 1).Forget().HearMatch(2, 2);
        Assert.Equal(new StoreMessage.SessionOpened(9, 2), Assert.Single(server.SentToClient<StoreMessage.SessionOpened>()));

        server.HearClient(new StoreMessage.Request(77, 1, 1, new KvCommand.Put("a", "1"))).HearMatch(2, 3);
        Assert.Equal(new StoreMessage.SessionExpired(77), Assert.Single(server.SentToClient<StoreMessage.SessionExpired>()));
        Assert.False(server.State.Machine.Values.ContainsKey("a"));
    }

    [Fact]
    public void Section_8_a_leader_that_steps_down_tells_the_clients_that_wait()
    {
        var server = OneServer.LeaderWithSession(3);
        var other = new Address(new NodeId("n2"), RaftServer.ClientRoleName);
        server.HearPut(1, "a", "1").HearPut(2, "a", "1").Hear(other, new StoreMessage.Read(1, GetA)).Forget();
        server.Expire("quorum").Expire("quorum"); // the first one still saw answers
        Assert.Equal(new StoreMessage.NotLeader(Access.Write, 0, 1, null), Assert.Single(server.SentToClient<StoreMessage.NotLeader>()));
        Assert.Equal(2, server.Count<StoreMessage.NotLeader>());
    }

    [Fact]
    public void Section_8_a_read_needs_no_log_but_a_round_of_heartbeats_that_began_after_it()
    {
        var server = OneServer.LeaderWithSession(3);
        server.HearPut(1, "a", "1").HearMatch(2, 3);
        var earlier = server.State.Leadership!.Round;
        server.Forget().HearClient(new StoreMessage.Read(4, GetA));
        Assert.Equal(3, server.State.Log.LastIndex);
        Assert.False(server.DiskChanged);
        server.Hear(2, new RaftMessage.AppendEntriesReply(1, true, 3, 0, 0, earlier));
        Assert.Empty(server.SentToClient<StoreMessage.ReadReply>());

        var round = server.SentTo<RaftMessage.AppendEntries>(2).Single().Round;
        server.Hear(2, new RaftMessage.AppendEntriesReply(1, true, 3, 0, 0, round));
        Assert.Equal(new StoreMessage.ReadReply(4, new KvReply.Found("1")), Assert.Single(server.SentToClient<StoreMessage.ReadReply>()));
    }

    [Fact]
    public void Section_8_one_round_serves_all_reads_that_waited_for_it()
    {
        var server = OneServer.LeaderWithSession(3).HearMatch(2, 2).Forget();
        server.HearClient(new StoreMessage.Read(1, GetA)); // starts a round
        server.HearClient(new StoreMessage.Read(2, GetA)).HearClient(new StoreMessage.Read(3, GetA));
        Assert.Single(server.SentTo<RaftMessage.AppendEntries>(2));
        server.HearMatch(2, 2);
        Assert.Equal([1], server.SentToClient<StoreMessage.ReadReply>().Select(reply => reply.Number));
        Assert.Equal(2, server.SentTo<RaftMessage.AppendEntries>(2).Length); // the next round, for both
        server.HearMatch(2, 2);
        Assert.Equal([1, 2, 3], server.SentToClient<StoreMessage.ReadReply>().Select(reply => reply.Number));
        Assert.Equal(2, server.SentTo<RaftMessage.AppendEntries>(2).Length);
    }

    [Fact]
    public void Section_8_a_read_waits_for_the_no_op_of_its_leader()
    {
        var server = new OneServer(3, OneServer.DiskOf(1, 1)).Lead().Forget();
        server.HearClient(new StoreMessage.Read(1, GetA)).Expire("heartbeat");
        server.Hear(2, new RaftMessage.AppendEntriesReply(2, true, 0, 0, 0, server.State.Leadership!.Round));
        Assert.Empty(server.SentToClient<StoreMessage.ReadReply>());
        server.HearMatch(2, 2);
        Assert.Single(server.SentToClient<StoreMessage.ReadReply>());
    }

    [Fact]
    public void Section_8_a_leader_alone_confirms_itself()
    {
        var server = new OneServer(1).Expire("election").HearClient(new StoreMessage.Read(1, GetA));
        Assert.Equal(new StoreMessage.ReadReply(1, new KvReply.Missing()), Assert.Single(server.SentToClient<StoreMessage.ReadReply>()));
    }

    [Fact]
    public void A_read_marked_as_maybe_stale_is_answered_by_any_server_at_once()
    {
        var server = new OneServer(3).HearClient(new StoreMessage.Read(1, new KvCommand.Get("a", MaybeStale: true)));
        Assert.Equal(new StoreMessage.ReadReply(1, new KvReply.Missing()), Assert.Single(server.SentToClient<StoreMessage.ReadReply>()));
    }

    [Fact]
    public void Nonsense_of_a_client_is_answered()
    {
        var server = OneServer.LeaderWithSession(3);
        server.HearClient(new StoreMessage.Request(2, 1, 1, GetA));
        var peer = Client with { Node = new NodeId("n2") };
        server.Hear(peer, new StoreMessage.Request(2, 2, 1, new KvCommand.Put("", "no key")));
        server.Hear(peer, new StoreMessage.Request(2, 3, 1, new KvCommand.Put("k", new string('x', KvLimits.MostValueBytes + 1))));
        server.HearClient(new StoreMessage.Read(4, new KvCommand.Put("a", "1")));
        server.Hear(peer, new StoreMessage.Read(5, new KvCommand.Scan("", 0)));
        Assert.Equal([1, 4], server.SentToClient<StoreMessage.Refused>().Select(refused => refused.Number));
        Assert.Equal([2, 3, 5], server.Sent<StoreMessage.Refused>(peer).Select(refused => refused.Number));
        Assert.Equal(2, server.State.Log.LastIndex);
    }

    private static Address Client => new(new NodeId("n1"), RaftServer.ClientRoleName);
}
