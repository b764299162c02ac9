using System.Collections.Immutable;
using ActorLab.Agent;

namespace ActorLab.Tests.Applications;

public sealed class ClusterAppTests
{
    private static readonly TimeSpan Limit = TimeSpan.FromMinutes(1);
    private static readonly AppNode Node = new("n1", null, null, new(() => new HttpClient()), Limit);

    [Theory]
    [InlineData("list")]
    [InlineData("lazy")]
    [InlineData("bank")]
    public async Task A_read_may_return_any_sequence_of_whole_numbers(string workload)
    {
        var reply = await Read(new Sequences(), workload);
        Assert.Equal([1, 2], Assert.IsType<long[]>(reply));
    }

    [Fact]
    public Task A_null_is_not_an_empty_set() => Assert.ThrowsAsync<InvalidOperationException>(() => Read(new Sequences(), "null"));

    [Fact]
    public void Other_sequences_are_refused_at_once() =>
        Assert.Contains("whole numbers", Assert.Throws<ArgumentException>(() => new Fractions()).Message, StringComparison.Ordinal);

    [Fact]
    public async Task A_process_signs_in_until_that_succeeds_and_not_for_the_set_up()
    {
        var app = new SigningIn();
        Assert.Null(await app.Run(Node, new OperationOrder(AppDemands.Step, "", "", 0, Limit)));
        await Assert.ThrowsAsync<HttpRequestException>(() => Read(app, "attempts"));
        Assert.All(await Task.WhenAll(Read(app, "attempts"), Read(app, "attempts")), attempts => Assert.Equal(2, attempts));
    }

    private static Task<object?> Read(ClusterApp app, string workload) => app.Run(Node, new OperationOrder(workload, "read", "", 0, Limit));

    private sealed class Sequences : ClusterApp
    {
        public Sequences()
        {
            Set("list", (_, _, _) => Task.CompletedTask, (_, _) => Task.FromResult(new List<int> { 1, 2 }));
            Set("lazy", (_, _, _) => Task.CompletedTask, (_, _) => Task.FromResult(Enumerable.Range(1, 2).Select(one => (uint)one)));
            Set("null", (_, _, _) => Task.CompletedTask, (_, _) => Task.FromResult<HashSet<long>?>(null));
            Bank("bank", 2, 3, (_, _, _, _) => Task.CompletedTask, _ => Task.FromResult(ImmutableArray.Create<short>(1, 2)));
        }
    }

    private sealed class Fractions : ClusterApp
    {
        public Fractions() => Set("set", (_, _, _) => Task.CompletedTask, (_, _) => Task.FromResult(new List<double>()));
    }

    private sealed class SigningIn : ClusterApp
    {
        public SigningIn()
        {
            var attempts = 0;
            SetUp(_ => Task.CompletedTask);
            SignIn(_ => ++attempts == 1 ? throw new HttpRequestException() : Task.CompletedTask);
            Operation("attempts", (_, _) => Task.FromResult(attempts));
        }
    }
}
