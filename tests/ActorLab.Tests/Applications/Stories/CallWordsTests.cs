using ActorLab.Agent;
using ActorLab.Applications;
using ActorLab.Seeded;

namespace ActorLab.Tests.Applications;

public sealed class CallWordsTests
{
    private static readonly ValueText Text = new(assembly => assembly == typeof(CallWordsTests).Assembly);

    [Fact]
    public void A_call_shows_what_its_code_has_chosen() => Assert.Equal(
        "calls IStore.Save(Parcel { Id = 7 }, …, sync: true) -> 8",
        Words(
            "IStore.Save", Task.FromResult(8), ("parcel", new Parcel(7)), ("how", new Version()), ("?sync", true), ("?expiry", null),
            ("?flags", FileOptions.None), ("token", CancellationToken.None)));

    [Fact]
    public void A_task_is_read_when_the_story_is_told()
    {
        var answer = new TaskCompletionSource<int>();
        var call = new CallValues([]) { End = Text.EndOf(new ValueTask<int>(answer.Task)) };
        Assert.Equal("calls IStore.Count() -> no answer", CallWords.Of("IStore.Count", call));
        answer.SetException(new IOException("broken", new TimeoutException("too late")));
        Assert.Equal("calls IStore.Count() -> fails with IOException from TimeoutException: too late", CallWords.Of("IStore.Count", call));
    }

    [Theory]
    [InlineData("IUsers.SignIn", "name", "ann", "password", "calls IUsers.SignIn(\"ann\", ***) -> \"answer\"")]
    [InlineData("IUsers.ChangePassword", "name", "ann", "to", "calls IUsers.ChangePassword(***, ***) -> ***")]
    [InlineData("IDatabase.StringGetSet", "key", "session-token:ann", "value", "calls StringGetSet(***, ***) -> ***")]
    public void A_secret_is_masked_by_its_parameter_its_method_or_its_key(
        string callee, string first, string value, string second, string words) =>
        Assert.Equal(words, Words(callee, "answer", (first, value), (second, "hunter2")));

    [Theory]
    [InlineData("StackExchange.Redis", "IDatabaseAsync", "StringGetAsync", true, true, true)]
    [InlineData("StackExchange.Redis", "IDatabase", "StringGet", false, true, true)]
    [InlineData("Shop", "ITally", "Add", true, true, true)]
    [InlineData("Shop", "Tally", "Add", true, false, false)]
    [InlineData("System.Threading.Tasks", "Task", "Delay", true, true, false)]
    [InlineData("System.IO", "File", "Move", false, true, true)]
    public void Calls_that_leave_the_code_are_probed(
        string space, string type, string name, bool isAsynchronous, bool isBoundary, bool isProbed) =>
        Assert.Equal(isProbed, CallProbes.IsProbed(new(space, type, name, isAsynchronous, isBoundary)));

    private static string Words(string callee, object? result, params (string Name, object? Value)[] arguments) => CallWords.Of(
        callee,
        new(Text.Arguments([.. arguments.Select(one => one.Name)], arguments.Select(one => one.Value))) { End = Text.EndOf(result) });

    private sealed record Parcel(int Id);
}
