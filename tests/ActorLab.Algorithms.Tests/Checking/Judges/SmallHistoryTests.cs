using ActorLab.Checking;
using ActorLab.Workbench;

namespace ActorLab.Tests.Judges;

/// <summary>Each rule on the shortest history that shows it.</summary>
public sealed class SmallHistoryTests : IDisposable
{
    private const string SendBoth = "send [[:send a 1]] = [[:send a [0 1]]]; send [[:send a 2]] = [[:send a [5 2]]]; ";

    private readonly string _file = Path.GetTempFileName();

    public void Dispose() => File.Delete(_file);

    [Theory]
    [InlineData("set", "add 1; add 2 ?; add 3 !; read = #{1}", "holds: 1 read of 1 element: none was lost")]
    [InlineData("set", "add 1; add 2; read = [2]",
        "broken: Element 1 is lost: the last read by process 2 lacks it, and began after its add by process 0")]
    [InlineData(
        "set", "add 1 ?; read = [1]; read = nil", "broken: Element 1 is lost: the last read by process 2 lacks it, and began after a read")]
    [InlineData("set", "broadcast 1; read = []; read = [1]",
        "holds: 2 reads of 1 element: none was lost or came from nowhere, and 1 showed up late.")]
    [InlineData("set", "add 1; final read = []; final read = [1]", "broken: Element 1 is lost: the final read by process 1")]
    [InlineData("set", "add 1; add 2; read = [2]; final read !", "undecided: No final read was answered")]
    [InlineData("set", "add 1 !; read = [1]", "broken: A read by process 1 shows 1, though its add by process 0 failed.")]
    [InlineData("set", "read = [1]; add 1", "broken: A read by process 0 shows 1, before process 1 began to add it.")]
    [InlineData("set", "add 1; read = [\"1\"]", "broken: A read by process 1 shows \"1\", which nobody added.")]
    [InlineData("set", "read = []; add 1", "undecided: No read shows an element")]
    [InlineData(
        "set", "add [a 1]; add [b 2]; read [a nil] = [a [1]]; read [b nil] = [b [1 2]]", "broken: For key b, a read by process 3 shows 1")]
    [InlineData(
        "counter", "add 2; add 3 ?; add 9 !; read = 2; read = 5", "holds: 2 reads of 1 acknowledged add: each is within its bounds.")]
    [InlineData("counter", "add 2; add 9 !; read = 11", "broken: A read by process 2 returned 11")]
    [InlineData("counter", "add 2; read = 0; read = 2", "broken: A read by process 1 returned 0, but the adds before it sum to 2.")]
    [InlineData("counter", "add 2; read = 0; final read = 2", "holds: 2 reads")]
    [InlineData(
        "counter", "add 2; read = 3; final read = 2", "broken: A read by process 1 returned 3, but the adds that can have happened")]
    [InlineData("counter", "add 2; add -5 ?; add 3 ?; final read = 0; final read = -3", "holds")]
    [InlineData("counter", "add 2; add -5 ?; add 3 ?; final read = 1",
        "broken: The final read by process 3 returned 1, but the acknowledged adds sum to 2, and no")]
    [InlineData("counter", "add 9223372036854775807; add 9223372036854775807; read = -2", "broken")]
    [InlineData("counter", "add 2 ?; read = 0", "undecided")]
    [InlineData("bank", "read = {0 5, 1 5}; transfer {:from 0 :to 1 :amount 2}; read = {0 3, 1 7}", "holds: 2 reads around 1 transfer")]
    [InlineData("bank", "read = {0 5, 1 4}; transfer {}; read = [3 7]; read = [3 7]",
        "broken: A read by process 0 sums to 9, but other reads sum to 10.")]
    [InlineData("bank", "transfer {}; read = {0 10, 1 nil}", "broken: A read by process 1 has no balance for account 1.")]
    [InlineData("bank", "transfer {}; read = {0 10}", "undecided: There are too few reads")]
    [InlineData("bank", "transfer {} !; read = {0 10}; read = {0 10}", "undecided: No transfer succeeded")]
    [InlineData("unique-ids", "generate = [n1 1]; generate = [n2 1]; generate = [\"n1 1\"]; generate ?", "holds: All 3 ids are different.")]
    [InlineData("unique-ids", "generate = {:a 1 :b 2}; generate = {:b 2 :a 1}",
        "broken: The id {b 2 a 1} was given to process 0, and then again to process 1.")]
    [InlineData("unique-ids", "generate = 1", "undecided")]
    [InlineData("queue", "enqueue 1; enqueue 2; dequeue = 2; drain = [1 2]",
        "holds: 3 elements came out: none was lost or came from nowhere, 1 came twice")]
    [InlineData("queue", "enqueue 1; enqueue 1; enqueue 2; drain = [1 2]", "broken: Element 1 is lost")]
    [InlineData("queue", "enqueue 1; enqueue 2; dequeue ?; drain = [2]",
        "undecided: 1 acknowledged element never came out, but dequeues of unknown")]
    [InlineData("queue", "enqueue 1; enqueue 2; dequeue ?; drain = []", "broken: Elements are lost: 2 never came out")]
    [InlineData("queue", "enqueue 1; enqueue 2; dequeue = 1", "undecided: 1 acknowledged element never came out, but no drain succeeded")]
    [InlineData("queue", "enqueue 1 !; dequeue = 1", "broken: A dequeue by process 1 returned 1, though its enqueue failed.")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {a [[0 1] [5 2]]}]]", "holds: 2 messages sent and 2 polled")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {a [[5 2]]}]]", "broken: Message 1 of key a is lost")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {a [[0 1] [5 2] [6 2]]}]]", "broken: Message 2 of key a is doubled")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {a [[0 1]]}]]",
        "holds: 2 messages sent and 1 polled: none was lost, doubled or reordered, but")]
    [InlineData("log", SendBoth + "7 final assign [a]; 7 poll [[:poll]] = [[:poll {a [[0 1]]}]]; 7 poll [[:poll]] = [[:poll {}]]",
        "broken: Message 2 of key a is lost")]
    [InlineData("log", SendBoth + "7 poll [[:poll]] = [[:poll {a [[0 1]]}]]; 7 poll [[:poll]] = [[:poll {a [[0 1]]}]]",
        "broken: The messages of key a are reordered")]
    [InlineData(
        "log", SendBoth + "7 poll [[:poll]] = [[:poll {a [[0 1]]}]]; 7 assign [a]; 7 poll [[:poll]] = [[:poll {a [[0 1]]}]]",
        "broken: The messages of key a are reordered")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {a [[0 1]]}]]; 7 final assign [a]; 7 poll [[:poll]]", "holds")]
    [InlineData("log", "7 send [[:send a 1]] = [[:send a [3 1]]]; 7 send [[:send a 2]] = [[:send a [2 2]]]",
        "broken: The sends by process 7 to key a are reordered")]
    [InlineData("log", "send [[:send a 1]] !; poll [[:poll]] = [[:poll {a [[0 1]]}]]",
        "broken: A poll by process 1 returned 1 of key a, though its send failed.")]
    [InlineData("log", SendBoth + "poll [[:poll]] = [[:poll {}]]", "undecided: No poll returned a message")]
    [InlineData("echo", "echo a = {:type echo_ok :echo a}; echo b = b", "holds: 2 echoes came back unchanged.")]
    [InlineData("echo", "echo a = a; echo b ?", "broken: The echo of b by process 1 was not answered.")]
    [InlineData("convergence", "add 1; add 2; remove 3; 7 read = [1]; 7 read = [1 2]; 8 read = [2 1]",
        "holds: The replicas agree in 2 last reads.")]
    [InlineData("convergence", "add 1; add 2; read = [1]; read = [1 2]",
        "broken: The replicas differ after the last write: the last read by process 3 shows 2")]
    [InlineData("convergence", "insert a; insert b; read = [a b]; read = [b a]", "broken")]
    [InlineData("convergence", "write 1; read = 1; write 2; read = 2", "undecided: No two replicas")]
    [InlineData("convergence", "write 1; final read = 1; final read = 1; final read ?", "undecided: The final read of 3 was not answered")]
    [InlineData("sessions", "7 write 1; 8 read = nil; 7 read = 1; 8 write 2; 7 read = 2; 8 read = 2", "holds")]
    [InlineData("sessions", "7 write 1 ?; 7 read = nil; 7 write 2; 7 read = 1; 7 read = 1", "holds")]
    [InlineData("sessions", "7 write 1; 7 read = nil", "broken: Read Your Writes is broken: process 7 wrote 1 and then read nil,")]
    [InlineData("sessions", "7 put 1; 8 get = 1; 8 get = 0", "broken: Monotonic Reads is broken: process 8 read 1 and then read 0,")]
    [InlineData("sessions", "7 write 1; 7 write 2; 7 write 3; 7 write 4; 7 read = 1",
        "broken: Monotonic Writes or Read Your Writes is broken, because no order of the writes fits: "
        + "process 7 wrote 1 and then wrote 4; process 7 wrote 4 and then read 1.")]
    [InlineData("sessions", "write 1; write 2; 7 read = 1; 7 read = 2; 7 read = 1", "broken: Monotonic Reads is broken, because")]
    [InlineData("sessions", "7 write 1; 8 write 2; 7 read = 2; 8 read = 1", "broken: Read Your Writes is broken, because")]
    [InlineData("sessions", "7 write 1; 7 write 2; 8 read = nil; 8 read = 1", "undecided: No process read a key after")]
    [InlineData("sessions", "7 write 1; 7 read = 1; 7 read = 1; 8 read = 99; 8 read = 98",
        "broken: The read of 98 by process 8 is impossible: nobody wrote it, and process 8 had read 99 as the initial value.")]
    [InlineData("sessions", "7 write 1; 7 read = 1; 7 read = 1; 9 write 2 !; 8 read = 2", "broken: The read of 2 by process 8 is imposs")]
    [InlineData("sessions", "7 write 1 !; 7 write 1; 7 read = 1; 7 read = 1; 8 read = 99; 8 read = 99", "holds")]
    [InlineData("sessions", "7 read = 1; 7 write 1; 7 read = 1",
        "broken: The read of 1 by process 7 is impossible: the write of that value by process 7 began only later.")]
    [InlineData("sessions", "7 write 1; 7 read = 1", "undecided: No process read a key again")]
    [InlineData("sessions", "7 write 1; 8 read = 1; 8 read = 1", "undecided: No process read a key after writing it, so")]
    public void A_history_gets_its_verdict(string judge, string operations, string expected)
    {
        var verdict = Judge(judge, operations);
        var word = verdict.Kind == VerdictKind.Violated ? "broken" : $"{verdict.Kind}".ToLowerInvariant();
        Assert.StartsWith(expected, $"{word}: {verdict.Sentence}", StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("set", "add 1; read = []; read = [1]", true, VerdictKind.Violated)]
    [InlineData("counter", "add 2; read = 0; final read = 2", true, VerdictKind.Violated)]
    [InlineData("counter", "add 2; read = 0; read = 2", false, VerdictKind.Holds)]
    [InlineData("queue", "enqueue 1; enqueue 2; dequeue = 2; dequeue = 1", true, VerdictKind.Violated)]
    [InlineData("echo", "echo a = a; echo b ?", false, VerdictKind.Holds)]
    public void Strictness_turns_the_verdict(string judge, string operations, bool isStrict, VerdictKind expected)
    {
        Assert.NotEqual(expected, Judge(judge, operations).Kind);
        Assert.Equal(expected, Judge(judge, operations, new PlainOptions { Strict = isStrict }).Kind);
    }

    [Fact]
    public void A_stale_element_is_late_from_its_acknowledgement_to_the_last_read_that_lacks_it()
    {
        var figures = Judge("set", "add 1; read = []; read = []; add 2; read = [1 2]").Figures;
        Assert.Equal((1, 3, 2), (figures["stale"], figures["stable-ms-max"], figures["stable"]));
    }

    [Fact]
    public void A_bank_takes_its_total_and_may_allow_debts()
    {
        const string Debt = "transfer {}; read = [11 -1]";
        Assert.Equal(VerdictKind.Holds, Judge("bank", Debt, new PlainOptions { Total = 10, AllowsNegative = true }).Kind);
        Assert.Equal(VerdictKind.Violated, Judge("bank", Debt, new PlainOptions { Total = 11, AllowsNegative = true }).Kind);
    }

    [Fact]
    public void A_read_longer_than_the_window_of_the_reader_keeps_every_element()
    {
        var set = PlainJudges.Named("set");
        var history = PlainGenerator.Of("set", 1, 60_000);
        HistoryFile.Save(_file, history);
        Assert.Equal(set.Explain(history).Figures, set.Explain(Histories.Load(_file, set)).Figures);
    }

    [Fact]
    public void Unknown_functions_are_named() => Assert.StartsWith(
        "Left out: 1 operation that the checker set does not know (refresh).", Judge("set", "add 1; refresh; read = [1]").Remarks[0],
        StringComparison.Ordinal);

    /// <summary>EDN with one event each millisecond, and a nemesis in between.</summary>
    private HistoryVerdict Judge(string name, string operations, PlainOptions? options = null)
    {
        File.WriteAllText(_file, SmallHistory.TextOf(operations));
        var judge = PlainJudges.Named(name);
        return judge.Explain(Histories.Load(_file, judge), options);
    }
}
