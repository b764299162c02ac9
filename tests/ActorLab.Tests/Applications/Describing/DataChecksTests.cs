using System.Text.Json.Nodes;
using ActorLab.Agent;
using ActorLab.Applications;

namespace ActorLab.Tests.Applications.Describing;

/// <summary>Claim: a generated check asks only for what did not vary without faults, and leaves room for work that is given up.</summary>
public sealed class DataChecksTests
{
    private static readonly Guess Order = new("POST /orders/{id}", "") { Method = "POST", Code = "node.Send(Key(n))" };
    private static readonly Guess Status = new("GET /orders/{id}", "")
    {
        Method = "GET",
        Code = "node.Send(Key(n))",
        ReadCode = "node.Read(Key(n))",
    };

    [Fact]
    public void A_saga_may_end_in_any_state_that_it_does_not_pass_through()
    {
        var lines = LinesFor(_ => [null, """{"state":"Paying","paid":0}""", """{"state":"Done","paid":2}"""]);

        Assert.Contains("""answer => answer.Text("state") is not (null or "Paying"));""", lines);
        Assert.Contains("""answer => answer.Number("paid") is >= 0 and <= 2);""", lines);
        Assert.Contains("""answer => answer.Text("state") != "Done" || answer.Number("paid") >= 2);""", lines);
    }

    [Fact]
    public void A_new_key_is_the_number_by_which_a_verdict_names_the_call() => Assert.Contains(
        "private static int NewKey(long n) => (int)n;", DataChecks.HelpersOf([new("order", ["node.Send(NewKey(n))"])]).Single());

    [Fact]
    public void What_differs_between_keys_or_counts_attempts_is_left_out()
    {
        var lines = LinesFor(key => [null, $$"""{"number":{{key}},"attempts":1,"at":"2031-01-01T00:00:0{{key}}Z"}"""]);

        Assert.Contains("answer => answer is not null);", lines);
        Assert.DoesNotContain(lines, line => line.Contains("answer.", StringComparison.Ordinal));
    }

    [Fact]
    public void A_program_that_keeps_nothing_over_a_restart_gets_no_checks() =>
        Assert.Empty(LinesFor(_ => [null, """{"paid":2}"""], isDurable: false));

    [Fact]
    public void Answers_are_equal_whatever_their_times_their_nodes_and_the_order_of_their_lists()
    {
        var before = JsonNode.Parse("""{"items":[1,2],"since":"2031-01-01T00:00:00Z","home":"n1","sum":3}""");
        var after = JsonNode.Parse("""{"items":[2,1],"since":"2031-01-01T00:05:00Z","home":"n2","sum":4}""");

        Assert.Equal(["sum"], AnswerLeaves.Differences(before, after));
    }

    [Fact]
    public void Items_that_differ_only_in_a_time_or_a_GUID_are_repeats()
    {
        var answer = JsonNode.Parse($$"""
            {"all":[{"id":"{{Guid.Empty}}","sum":2},{"id":"{{Guid.AllBitsSet}}","sum":2,"at":"2031-01-01T00:00:00Z"},{"sum":-2}]}
            """);

        Assert.Equal(2, answer.Repeats("all"));
        Assert.Equal(0, answer.Repeats("none"));
    }

    [Theory]
    [InlineData("""{"paid":2}""", true)]
    [InlineData("""{"paid":4}""", false)]
    public void Only_a_request_whose_repetition_changed_nothing_is_sent_twice_at_once(string afterRepetition, bool isRepeated)
    {
        var write = WriteOf([Order], _ => [null, """{"paid":2}"""]) with { Repeated = [SampleOf(3, [null, afterRepetition])] };

        Assert.Equal(isRepeated, LinesOf(write).Contains("Repeatedly(n, () => node.Send(NewKey(n))));"));
    }

    [Theory]
    [InlineData("""{"id":"key-KEY","paid":2}""", true)]
    [InlineData("""{"id":"key-KEY","paid":0}""", false)]
    public void Two_writes_become_one_operation_only_if_they_lead_to_a_new_answer(string afterBoth, bool isKept)
    {
        var pay = Order with { Name = "POST /payments/{id}" };
        var alone = WriteOf([Order], key => [null, $$"""{"id":"key-{{key}}","paid":0}"""]);
        var both = WriteOf([Order, pay], key => [null, afterBoth.Replace("KEY", $"{key}", StringComparison.Ordinal)], firstKey: 103);

        Assert.Equal(isKept, LinesOf(alone, both).Exists(line => line.Contains($"{pay.Name} after", StringComparison.Ordinal)));
    }

    [Theory]
    [InlineData(7, true)]
    [InlineData(6, false)]
    public void A_sum_is_checked_only_if_the_receiver_has_gained_what_the_sender_has_lost(int ofReceiver, bool isChecked)
    {
        var lines = LinesOf(new WriteSample([Order], SamplesOf(2), SamplesOf(4)));

        const string condition = """answer => answer.sender.Number("sum") + answer.receiver.Number("sum") <= 10);""";
        Assert.Equal(isChecked, lines.Contains(condition));
        Assert.Contains("(node, n) => node.Read(NewKey(n) + 1),", lines);

        ReadSample[] SamplesOf(int key) =>
        [
            SampleOf(key, ["""{"sum":5}""", """{"sum":3}"""]),
            SampleOf(key + 1, ["""{"sum":5}""", $$"""{"sum":{{ofReceiver}}}"""]) with { IsOfReceiver = true },
        ];
    }

    /// <param name="answersFor">For a key, the answer before the write, and then those after it.</param>
    /// <param name="isDurable">Whether the last one outlives a restart.</param>
    private static List<string> LinesFor(Func<int, string?[]> answersFor, bool isDurable = true) =>
        LinesOf(new WriteSample([Order], [SampleOf(1, answersFor(1), isDurable)], [SampleOf(2, answersFor(2), isDurable)]));

    private static List<string> LinesOf(params WriteSample[] writes) =>
        [.. DataChecks.Of(new DataSurvey(writes, [])).SelectMany(statement => statement.Lines).Select(line => line.Trim())];

    private static WriteSample WriteOf(Guess[] steps, Func<int, string?[]> answersFor, int firstKey = 101) =>
        new(steps, [SampleOf(firstKey, answersFor(firstKey))], [SampleOf(firstKey + 1, answersFor(firstKey + 1))]);

    private static ReadSample SampleOf(int key, string?[] jsons, bool isDurable = true)
    {
        var answers = jsons.Select(json => json is null ? null : JsonNode.Parse(json)).ToList();
        return new ReadSample(Status, key, answers[..1], answers[1..]) { Later = [answers[^1]], IsDurable = isDurable };
    }
}
