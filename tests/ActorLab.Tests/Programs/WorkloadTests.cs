using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Programs;
using CsCheck;
using static ActorLab.Tests.Programs.TestNodes;

namespace ActorLab.Tests.Programs;

/// <summary>What the workloads ask, and what they make of answers.</summary>
public sealed class WorkloadTests
{
    public static TheoryData<string> Names => [.. ProgramWorkloads.Names];

    [Theory]
    [InlineData("grid", 5, "n3 n1; n4 n2 n0; n1; n0 n4; n1 n3")]
    [InlineData("grid", 1, "")]
    [InlineData("line", 3, "n1; n0 n2; n1")]
    [InlineData("total", 3, "n1 n2; n0 n2; n0 n1")]
    [InlineData("tree", 6, "n1 n2; n0 n3 n4; n0 n5; n1; n1; n2")]
    [InlineData("tree3", 5, "n1 n2 n3; n0 n4; n0; n0; n1")]
    [InlineData("tree4", 6, "n1 n2 n3 n4; n0 n5; n0; n0; n0; n1")]
    public void Each_node_is_told_all_neighbours(string topology, int nodes, string expected)
    {
        var body = ProgramWorkloads.Of(Options("broadcast", nodes) with { Topology = topology }).SetUpFor(new("n0"))!;
        Assert.Equal(expected, string.Join("; ", body["topology"]!.AsObject().Select(node => string.Join(' ', node.Value!.AsArray()))));
    }

    [Fact]
    public void Unknown_names_are_bad_input()
    {
        Assert.Throws<BadInput>(() => ProgramWorkloads.Of(Options("brodcast")));
        Assert.Throws<BadInput>(() => ProgramWorkloads.Of(Options("broadcast") with { Topology = "ring" }));
        Assert.Throws<BadInput>(() => ProgramWorkloads.Of(Options("txn-list-append") with { ConsistencyModels = ["serializable,acid"] }));
    }

    [Theory]
    [InlineData("broadcast", "broadcast", "1 10 11 12 14 20 21 22 30", Outcome.Failed)]
    [InlineData("broadcast", "broadcast", "0 13 2 1000 -1 \"11\" 11.5 null 1e400", Outcome.Unknown)]
    [InlineData("broadcast", "read", "0 13 11", Outcome.Failed)]
    [InlineData("lin-kv", "read", "0 13 20", Outcome.Failed)]
    [InlineData("kafka", "list_committed_offsets", "0 13", Outcome.Failed)]
    [InlineData("g-set", "add", "11 13", Outcome.Unknown)]
    [InlineData("pn-counter", "read", "11 13", Outcome.Unknown)]
    public void The_code_of_an_error_says_whether_it_may_have_happened(string workload, string type, string codes, Outcome expected) =>
        Assert.All(codes.Split(' '), code => Assert.Equal(
            expected, Played.Answer(new Played(Options(workload)).Next(type), $$"""{"type":"error","code":{{code}},"more":1}""").Outcome));

    [Theory]
    [InlineData("broadcast", "read", """{"type":"read_ok","messages":null,"msg_id":3}""", null)]
    [InlineData("broadcast", "read", """{"type":"read_ok"}""", "\"messages\" is missing")]
    [InlineData("broadcast", "read", """{"type":"read_ok","messages":{}}""", "{} is not a list")]
    [InlineData("broadcast", "read", """{"type":"read","messages":[]}""", "its type is not \"read_ok\"")]
    [InlineData("broadcast", "broadcast", """{"type":"broadcast_ok","message":0}""", "the key \"message\" does not belong there")]
    [InlineData("broadcast", "broadcast", """{"type":"broadcast_ok","msg_id":null}""", "\"msg_id\" is not a whole number")]
    [InlineData("g-counter", "read", """{"type":"read_ok","value":1.0}""", "1.0 is not a whole number of at most 64 bits")]
    [InlineData("unique-ids", "generate", """{"type":"generate_ok","id":null}""", null)]
    [InlineData("kafka", "poll", """{"type":"poll_ok","msgs":{"9":null}}""", null)]
    [InlineData("kafka", "poll", """{"type":"poll_ok","msgs":null}""", "null is not an object")]
    [InlineData("kafka", "poll", """{"type":"poll_ok","msgs":{"9":[1]}}""", "1 is not a pair of an offset and a message")]
    [InlineData("txn-rw-register", "txn", """{"type":"txn_ok","txn":[]}""", "[] is not a list of the 1 step of the request")]
    public void An_answer_of_the_wrong_form_is_quoted_and_may_have_happened(string workload, string type, string body, string? what)
    {
        var (played, complaints) = (new Played(Options(workload, nodes: 1) with { MaxTxnLength = 1 }), new List<string>());
        played.Workload.Malformed += complaints.Add;
        var end = Played.Answer(played.Next(type), body);
        Assert.Equal(what is null ? Outcome.Ok : Outcome.Unknown, end.Outcome);
        Assert.Equal(what is null ? [] : [end.Reason], complaints);
        Assert.StartsWith(
            what is null ? "" : $"n0 answered {type} with {body}, but {what}. Expected: {{\"type\":\"{type}_ok\"", end.Reason);
    }

    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "Weekly")]
    public async Task No_answer_makes_reading_judging_or_reporting_throw(string workload)
    {
        string[] values =
        [
            "null", "true", "1", "-1", "1.5", "1e400", "-0", "9223372036854775807", "-9223372036854775808", "99999999999999999999",
            "\"\\ud800\"", "\"\\u001b\"", "\"r\"", "[]", "{}", "{\"a\":1,\"a\":2}", $"\"{new string('x', 5_000)}\"",
            new string('[', 200) + new string(']', 200),
        ];
        string[] forms =
            ["#", "[#]", "[#,#]", "{\"9\":#}", "{\"9\":[[#,#]]}", "{\"9\":[[1,#],[#,1]]}", "[[#,#,#]]", "[[\"r\",9,#]]", "[[\"r\",9,[#]]]"];
        var dice = new Random(1);
        var played = await new Played(Options(workload) with { MaxTxnLength = 1, MaxWritesPerKey = 10_000 }).Play(3_000, request =>
        {
            var (type, value) = ($"{request["type"]}", forms[dice.Next(forms.Length)].Replace("#", values[dice.Next(values.Length)]));
            var field = (workload, type) switch
            {
                (_, "echo" or "txn") => type,
                (_, "generate") => "id",
                ("broadcast", "read") => "messages",
                (_, "read") => "value",
                (_, "poll") => "msgs",
                (_, "list_committed_offsets") => "offsets",
                _ => null,
            };
            return dice.Next(10) == 0 || type == "send" ? $"{{\"type\":\"error\",\"code\":{value},\"text\":{value}}}"
                : dice.Next(10) == 0 ? $"{{\"type\":{value},\"msg_id\":{value}}}"
                : $"{{\"type\":\"{type}_ok\"{(field is null ? "" : $",\"{field}\":{value}")}}}";
        });
        var (result, text) = (played.Result, new StringWriter());
        var results = MaelstromResults.Of(played.Workload, result, default);
        results.WriteHistoryEdn(text);
        Assert.Equal(VerdictKind.Violated, result.Verdict);
        Assert.DoesNotContain('\e', results.ToEdn() + text);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public async Task The_seed_fixes_the_requests(string workload)
    {
        Assert.Equal(await Requests(7), await Requests(7));
        Assert.Equal(workload == "unique-ids", await Requests(7) == await Requests(8));

        async Task<string> Requests(long seed)
        {
            var text = new StringWriter();
            await new Played(Options(workload) with { Seed = seed }).Play(50, request =>
            {
                text.Write(request.ToJsonString());
                return null;
            });
            return text.ToString();
        }
    }

    [Fact]
    public async Task A_kind_that_never_succeeds_breaks_the_run_once()
    {
        var played = await new Played(Options("broadcast")).Play(20, request => $"{{\"type\":\"{request["type"]}_ok\"}}");
        var broken = Assert.Single(played.Result.Findings, one => one.Verdict == VerdictKind.Violated);
        Assert.Equal(ProgramJudges.Stats, broken.Name);
        Assert.Contains("\"messages\" is missing", broken.Sentence);
    }

    [Theory]
    [InlineData(0.7, true)]
    [InlineData(0.71, false)]
    [InlineData(1, false)]
    public async Task Availability_is_the_share_of_successes(double least, bool holds)
    {
        var count = 0;
        var played = await new Played(Options("unique-ids") with { Availability = least })
            .Play(10, _ => ++count > 7 ? null : $"{{\"type\":\"generate_ok\",\"id\":{count}}}");
        Assert.Equal(holds ? null : ProgramJudges.Availability, played.Result.Failure?.Name);
    }

    /// <summary>Steps such as <c>w1</c> and <c>r2</c> are on one key, those in capitals on another. All transactions overlap.</summary>
    [Theory]
    [InlineData("read-uncommitted", "w1 r2 w3; w2", "No Write Cycles (beyond Maelstrom)")]
    [InlineData("read-uncommitted", "w1 r2 W3; W4 R3 w2", "No Write Cycles (beyond Maelstrom)")]
    [InlineData("read-uncommitted", "w1 R2 W3; W2 r1 w4", "Isolation")]
    [InlineData("read-uncommitted", "w1 R2; W2 r1", null)]
    [InlineData("read-uncommitted, read-committed", "w1 R2; W2 r1", "Isolation")]
    [InlineData("read-committed", "w1; r9", "Some Version Order (beyond Maelstrom)")]
    [InlineData("serializable", "w1 W1; w2 W2; r1 R2; r2 R1", "Some Version Order (beyond Maelstrom)")]
    [InlineData("read-committed", "w1 W1; w2 W2; r1 R2; r2 R1", null)]
    [InlineData("read-committed", "r1 w1", "Some Version Order (beyond Maelstrom)")]
    [InlineData("read-committed", "w1 w2 r1", "Reads Own Writes (beyond Maelstrom)")]
    [InlineData("read-committed", "w1 r2; w2", null)]
    public void Only_what_Elle_infers_is_judged_in_Maelstroms_name(string models, string transactions, string? finding)
    {
        var played = new Played(Options("txn-rw-register", clients: 4) with { ConsistencyModels = [models] });
        foreach (var (client, steps) in transactions.Split("; ").Index())
        {
            var txn = new Txn([.. steps.Split(' ').Select(step => new TxnStep(
                step[0] is 'r' or 'R' ? TxnStepKind.Read : TxnStepKind.Write, char.IsUpper(step[0]) ? "2" : "1", step[1..], []))]);
            played.Add(client, 0, txn, txn);
        }

        Assert.Equal(finding, played.Result.Failure?.Name);
        Assert.Equal(finding is null ? VerdictKind.Holds : VerdictKind.Violated, played.Result.Verdict);
    }

    [Fact]
    public void Packed_reads_are_judged_as_lists_are() => Gen.Select(Gen.Bool, Gen.Int[0, 63], Gen.Int[1, 30]).Array[1, 12].Sample(steps =>
    {
        // All adds come first: a read that shows an element too early is evidence for one form, and ignored by the other.
        var client = new Address(new("n0"), "c1");
        var adds = Enumerable.Range(0, 5).Select(i => new HistoryOperation(
            client, i, new PlainCall("add", Value: i), i, 12 * i, i % 2 == 0 ? Outcome.Ok : Outcome.Unknown, null));
        var reads = steps.Select((step, i) => new HistoryOperation(
            client, 5 + i, new PlainCall("read") { IsFinal = step.Item1 }, 10 + (5 * i), 10 + (5 * i) + step.Item3, Outcome.Ok,
            new PackedSet([(ulong)step.Item2], [], null)));
        var lists = reads.Select(read => read with { Reply = ((PackedSet)read.Reply!).ToList() });
        var (packed, listed) = (Judge(reads), Judge(lists));
        Assert.Equal((listed.Kind, listed.At), (packed.Kind, packed.At));
        Assert.Equal(listed.Figures, packed.Figures);

        HistoryVerdict Judge(IEnumerable<HistoryOperation> some) => PlainJudges.Named("set").Explain(new([.. adds, .. some]));
    });
}
