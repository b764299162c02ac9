using Akka.Actor;
using Akka.Cluster;
using Akka.TestKit.Xunit2;
using Xunit;

namespace Suite;

public sealed class Shelf : IAsyncLifetime
{
    public List<string> Books { get; } = [];

    public async Task InitializeAsync()
    {
        await Task.Delay(TimeSpan.FromSeconds(5));
        Books.Add("first");
    }

    public Task DisposeAsync() => Task.CompletedTask;
}

[CollectionDefinition(nameof(Library))]
public sealed class Library : ICollectionFixture<Shelf>;

[Collection(nameof(Library))]
[Trait("Kind", "Features")]
public sealed class Features(Shelf shelf)
{
    public static TheoryData<int[]> Numbers => new() { new[] { 2, 1 } };

    [Theory]
    [InlineData("second")]
    [InlineData("third")]
    public void Each_run_has_a_new_fixture(string book)
    {
        shelf.Books.Add(book);
        Assert.Equal(["first", book], shelf.Books);
    }

    [Theory]
    [MemberData(nameof(Numbers))]
    public void Each_run_has_new_arguments(int[] numbers) => Assert.Equal(2, numbers[0]++);

    [Fact(Skip = "It shows a skip.")]
    public void Is_skipped() => Assert.Fail();

    [Fact(Timeout = 60_000)]
    public Task Runs_out_of_time() => Task.Delay(TimeSpan.FromMinutes(2));
}

[Trait("Kind", "Features")]
public sealed class TwoSystems() : TestKit(Settings)
{
    private const string Settings = "akka.actor.provider = cluster\nakka.remote.dot-netty.tcp { hostname = localhost, port = 0 }";

    [Fact]
    public async Task Form_a_cluster()
    {
        var other = ActorSystem.Create(Sys.Name, Sys.Settings.Config);
        using var limit = new CancellationTokenSource(TimeSpan.FromSeconds(30));
        await Cluster.Get(Sys).JoinAsync(Cluster.Get(Sys).SelfAddress, limit.Token);
        await Cluster.Get(other).JoinAsync(Cluster.Get(Sys).SelfAddress, limit.Token);
        await AwaitAssertAsync(() => Assert.Equal(2, Cluster.Get(Sys).State.Members.Count));
        await other.Terminate();
    }
}
