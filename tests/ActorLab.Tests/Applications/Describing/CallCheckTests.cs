using System.Text.Json.Nodes;
using ActorLab.Agent;

namespace ActorLab.Tests.Applications.Describing;

/// <summary>Claim: a check of each call names the call that is wrong, and blames the program only for what the program did.</summary>
public sealed class CallCheckTests
{
    private static readonly AppOperation[] Calls = [new("order", "n1", 1, true, null), new("order", "n1", 2, true, null)];

    [Fact]
    public async Task A_read_that_fails_for_one_call_while_it_works_for_another_is_wrong()
    {
        var check = new CallCheck<int>("order", (_, number) => number == 1 ? Task.FromResult(1) : Failing(), _ => true);

        Assert.Equal("After order 2, no answer comes any more. The status was 500.", await check.Run(null!, Calls));
    }

    [Fact]
    public async Task A_read_that_has_never_worked_decides_nothing()
    {
        var check = new CallCheck<int>("order", (_, _) => Failing(), _ => true);

        await Assert.ThrowsAsync<HttpRequestException>(() => check.Run(null!, Calls));
    }

    [Fact]
    public async Task A_long_answer_is_never_cut_inside_a_value()
    {
        string[] answer = [new('a', 180), "postgres://ann:BlueKettleRiver@db/shop"];
        var check = new CallCheck<string[]>("order", (_, _) => Task.FromResult(answer), _ => false);

        Assert.Equal($"After order 1, the answer stays [\"{answer[0]}\"….", await check.Run(null!, Calls));
    }

    [Theory]
    [InlineData("""answer.to.Number("sum") <= 2""", """{"to":{"sum":4}}""")]
    [InlineData("""answer.to.Repeats("items") <= 1 && answer.to.Number("sum") <= 2""", """{"to":{"sum":4,"items":[99,99]}}""")]
    public async Task Of_a_long_answer_the_part_that_the_condition_reads_is_shown(string condition, string part)
    {
        var account = JsonNode.Parse($$"""{"items":[{{string.Join(',', Enumerable.Range(0, 100))}},99],"sum":4}""");
        var check = new CallCheck<object>("order", (_, _) => Task.FromResult<object>(new { to = account }), _ => false, condition);

        Assert.Equal($"After order 1, the answer stays {part} (in part).", await check.Run(null!, Calls));
    }

    [Fact]
    public void Of_a_long_list_the_items_that_another_answer_lacks_are_shown()
    {
        var before = new JsonObject { ["items"] = new JsonArray([.. Enumerable.Range(0, 100)]) };
        var after = new JsonObject { ["items"] = new JsonArray([.. Enumerable.Range(0, 99)]) };

        Assert.Equal("""{"items":[99]} (in part)""", AnswerExcerpt.Of(before, "items[]", after));
    }

    private static Task<int> Failing() => Task.FromException<int>(new HttpRequestException("The status was 500."));
}
