using System.Text;
using ActorLab.Checking;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;
using ActorLab.Workbench;
using static ActorLab.Tests.Programs.TestNodes;

namespace ActorLab.Tests.Programs;

/// <summary>A finding names what really went wrong.</summary>
public sealed class FindingTests
{
    private static readonly PlainCall Poll = new("poll", Value: List(List(new Edn.Atom("poll"))));

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void Final_reads_that_time_out_are_not_lost_data(bool isMaelstrom)
    {
        var set = new Played(Options("broadcast") with { IsMaelstrom = isMaelstrom }).Add(0, 0, new PlainCall("broadcast", Value: 0), 0)
            .Read(1, 1, 0).Unanswered(1, 2, new PlainCall("read") { IsFinal = true });
        var log = Sent(Options("kafka") with { IsMaelstrom = isMaelstrom }, 2)
            .Add(1, 5, Poll, Polled(0)).Unanswered(1, 6, Poll with { IsFinal = true });

        Assert.All([set.Result, log.Result], result =>
        {
            Assert.Equal(isMaelstrom ? VerdictKind.Violated : VerdictKind.Undecided, result.Verdict);
            Assert.Matches("The final (read|poll) by n1/c3 had no answer, so .* could not be confirmed", result.Sentence);
        });
    }

    [Theory]
    [InlineData("k", false, true)]
    [InlineData("other", false, false)]
    [InlineData("k", true, false)]
    public void A_key_that_stays_assigned_keeps_its_position(string key, bool rewinds, bool isBroken)
    {
        var assign = new PlainCall("assign", Value: List(new Edn.Atom(key))) { IsFinal = rewinds };
        var played = Sent(Options("kafka"), 1).Add(1, 5, Poll, Polled(0)).Add(1, 6, assign, assign.Value).Add(1, 7, Poll, Polled(0));

        Assert.Equal(isBroken ? VerdictKind.Violated : VerdictKind.Holds, played.Result.Verdict);
    }

    [Theory]
    [InlineData(null, 0, true)]
    [InlineData("1", 0, true)]
    [InlineData("1", 1, false)] // the write through the other node may have arrived just then
    [InlineData("2", 0, false)]
    public void A_transaction_that_misses_its_own_write_is_named(string? read, int client, bool isBroken)
    {
        var first = new Txn([TxnStep.Write("x", "1")]);
        var second = new Txn([TxnStep.Write("x", "2"), TxnStep.Read("x", read)]);
        var result = ReadCommitted("txn-rw-register").Add(0, 0, first, first).Add(client, 1, second, second).Result;

        Assert.Matches(isBroken ? @"\(beyond Maelstrom\): Transaction 2 of n0/c2 missed its own write" : "held over", result.Sentence);
    }

    [Fact]
    public void So_is_one_that_misses_its_own_append()
    {
        var txn = new Txn([TxnStep.Append("x", "1"), TxnStep.ReadList("x", [])]);

        Assert.Contains("missed its own write", ReadCommitted("txn-list-append").Add(0, 0, txn, txn).Result.Sentence);
    }

    [Fact]
    public void A_cycle_comes_with_its_dependencies()
    {
        var one = new Txn([TxnStep.Write("x", "1"), TxnStep.Read("y", "2")]);
        var other = new Txn([TxnStep.Write("y", "2"), TxnStep.Read("x", "1")]);
        var result = ReadCommitted("txn-rw-register").Add(0, 0, one, one).Add(1, 0, other, other).Result;

        Assert.Matches("dependencies: .*T1 wrote x = 1", result.Sentence);
    }

    [Theory]
    [InlineData(0, false, "Monotonic Reads (beyond Maelstrom)")]
    [InlineData(1, false, null)]
    [InlineData(0, true, null)]
    public void A_growing_counter_goes_back_only_on_another_node_or_after_a_restart(int client, bool stopsNodes, string? finding)
    {
        var read = new PlainCall("read");
        var played = new Played(Options("g-counter") with { StopsNodes = stopsNodes }).Add(0, 0, new PlainCall("add", Value: 3), 3)
            .Add(0, 1, read, 3L).Add(client, 2, read, 0L).Add(0, 3, read with { IsFinal = true }, 3L);

        Assert.Equal(finding, played.Result.Failure?.Name);
    }

    [Theory]
    [InlineData("""poll {"type": "poll", "offsets": {}}""", """poll {"offsets": {}}""")]
    [InlineData("""read {"type": "read"}""", "read")]
    public void Only_an_empty_body_is_left_out_of_a_story(string sent, string shown) => Assert.Equal(
        shown, ProgramPicture.TextOf(new(0, TraceKind.Send, new Party("n0", PartyKind.Node), null, 1, Encoding.UTF8.GetBytes(sent))));

    [Fact]
    public void The_report_of_a_node_that_exited_can_show_any_answer()
    {
        var history = Sent(Options("kafka"), 1).Add(1, 5, Poll, Polled(0)).Read(0, 6, 0b101).History;
        var result = new RunResult(0, history, [], 0, null, [new(ProgramRunNodes.KeepRunning, Basis.Nodes, VerdictKind.Violated, "")]);
        var record = TestRecord.Of(new TestRequest("kafka", new Dictionary<string, string>(), 1, default), "", 2, result);

        Assert.Null(Record.Exception(new TestPage(record, result, [], null).ToPage));
    }

    private static Played ReadCommitted(string workload) => new(Options(workload) with { ConsistencyModels = ["read-committed"] });

    private static Edn.Vector List(params Edn[] items) => new(items);

    private static Edn.Vector Polled(int offset) =>
        List(List(new Edn.Atom("poll"), new Edn.Map([("k", List(List(new Edn.Whole(offset), new Edn.Whole(offset))))])));

    /// <summary>Messages to the key k, each of which is its own offset.</summary>
    private static Played Sent(WorkloadOptions options, int count)
    {
        var played = new Played(options);
        for (var offset = 0; offset < count; offset++)
        {
            var message = new Edn.Whole(offset);
            played.Add(0, offset, new PlainCall("send", Value: Send(message)), Send(List(message, message)));
        }

        return played;

        static Edn Send(Edn value) => List(List(new Edn.Atom("send"), new Edn.Atom("k"), value));
    }
}
