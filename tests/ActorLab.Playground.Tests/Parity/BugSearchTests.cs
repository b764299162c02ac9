namespace ActorLab.Tests.Playground.Parity;

[Trait("Tier", "CI")]
public sealed class BugSearchTests(PageProcess page) : IClassFixture<PageProcess>
{
    private const int Orders = 30;

    /// <summary>The name takes one hop less than the greeting, so it usually comes first.</summary>
    private const string Actors = """
        public record Name(string Text);
        public class Relay : ReceiveActor
        {
            public Relay(IActorRef next) => ReceiveAny(next.Forward);
        }
        public class Greeter : ReceiveActor
        {
            private string _name;
            public Greeter()
            {
                Receive<Name>(name => _name = name.Text);
                Receive<string>(word => Sender.Tell($"{word}, {_name.ToUpper()}"));
            }
        }
        """;

    private const string Sends = """
        var greeter = system.ActorOf<Greeter>();
        var near = system.ActorOf(Props.Create(() => new Relay(greeter)));
        var other = system.ActorOf(Props.Create(() => new Relay(greeter)));
        var far = system.ActorOf(Props.Create(() => new Relay(other)));
        near.Tell(new Name("Ann"));
        """;

    private const string Checkout = """
        var builder = WebApplication.CreateBuilder(args);
        builder.Services.AddSingleton(Akka.Actor.ActorSystem.Create("shop"));
        var app = builder.Build();
        var http = new HttpClient();
        app.MapPost("/orders/{id}", async (int id) =>
        {
            for (var attempt = 0; attempt < 2; attempt++)
            {
                try { return await (await http.PostAsync($"https://payments.example/{id}?key={KEY}", null)).Content.ReadAsStringAsync(); }
                catch (HttpRequestException) { }
            }
            return "unpaid";
        });
        app.Run();
        """;

    private const string CheckoutTest = """
        #:project Shop/Shop.csproj
        using ActorLab.Agent;

        public sealed class CheckoutTest : ClusterApp
        {
            public CheckoutTest()
            {
                Nodes("Shop", 2);
                Service("payments.example", request => new { Paid = request.Path });
                Operation("order", (node, id) => node.Send("POST", $"orders/{id}", "{}"));
                Finally("Each order is paid once", (node, _) => Task.FromResult(
                    node.Received("payments.example") is var all && all.Count == 0 ? "Nothing was paid."
                    : all.DistinctBy(request => request.Path).CountBy(request => request.Path.Split('?')[0])
                        .Where(order => order.Value > 1).Select(order => $"{order.Key} was paid twice.").FirstOrDefault()));
            }
        }
        """;

    [Fact]
    public async Task Another_order_of_messages_makes_an_actor_throw_and_its_branch_repeats_that()
    {
        var found = await page.Search(TabSearch.Of(Greeting("far"), Orders));

        Assert.Matches(@"program shuffle \d+: violated. n1 logs an error, and none in the usual order: .*NullReference", found.Trials[^1]);
        Assert.Contains("NullReferenceException", found.Restored, StringComparison.Ordinal);
    }

    [Fact]
    public async Task Messages_between_two_actors_keep_their_order()
    {
        var found = await page.Search(TabSearch.Of(Greeting("near"), Orders));

        Assert.Equal(Enumerable.Range(1, Orders).Select(seed => $"program shuffle {seed}: holds."), found.Trials);
    }

    [Fact]
    public async Task Typed_lines_keep_their_order_and_other_output_is_no_failure()
    {
        const string Program = """
            using Akka.Actor;
            var system = ActorSystem.Create("echo");
            var words = new[] { Console.ReadLine(), Console.ReadLine() };
            if (words is not ["a", "b"]) throw new InvalidOperationException();
            foreach (var word in words) system.ActorOf<Echo>().Tell(word);
            await system.WhenTerminated;
            class Echo : ReceiveActor { public Echo() => Receive<string>(word => Console.WriteLine(word)); }
            """;
        string[] moves = ["@3000000 program input a", "@3000000 program input b"];

        var found = await page.Search(TabSearch.Of(new() { ["Program.cs"] = Program }, Orders, moves));

        Assert.Equal(["holds.", "holds. prints otherwise"], found.Trials.Select(trial => trial.Split(": ")[1]).Distinct().Order());
    }

    [Fact]
    public async Task A_flaky_test_is_found_beside_one_that_always_fails()
    {
        const string Tests = $$"""
            using Akka.Actor;
            public class Spec : Akka.TestKit.Xunit2.TestKit
            {
                [Fact] public void Wrong() => Assert.Equal(1, 2);
                [Fact] public void Flaky() { var system = Sys; {{Sends}} far.Tell("Hello"); ExpectMsg("Hello, ANN"); }
            }
            {{Actors}}
            """;

        var found = await page.Search(TabSearch.Of(new() { ["Program.cs"] = Tests }, Orders));

        Assert.Contains("violated. “Spec.Flaky” is broken.", found.Trials[^1], StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_lost_answer_of_a_service_shows_a_retry_that_pays_twice()
    {
        var found = await page.Search(TabSearch.Of(Shop(key: "attempt"), seeds: 12));

        Assert.Matches(@"client storm \d+ .*--until \d: violated. “Each order is paid once” is broken", found.Trials[^1]);
        Assert.Contains("was paid twice", found.Restored, StringComparison.Ordinal);
    }

    [Fact]
    public async Task A_retry_with_the_same_key_holds_under_the_same_faults()
    {
        var found = await page.Search(TabSearch.Of(Shop(key: "id"), seeds: 12));

        Assert.Equal(Enumerable.Range(1, 12).Select(seed => $"client storm {seed}: holds."), found.Trials);
    }

    [Fact]
    public async Task A_cluster_that_was_broken_before_the_search_never_holds()
    {
        const string Program = """
            var system = Akka.Actor.ActorSystem.Create("shop", "akka.actor.provider = cluster, " +
                "akka.cluster.seed-nodes = [\"akka.tcp://shop@localhost:4053\"], akka.remote.dot-netty.tcp.port = 4053");
            _ = Akka.Cluster.Cluster.Get(system);
            if (await Task.Run(Console.ReadLine) == "crash") throw new InvalidOperationException();
            await system.WhenTerminated;
            """;
        string[] moves = ["@15000000 program input crash --node n3", "@16000000 node start n3"];

        var found = await page.Search(TabSearch.Of(new() { ["Program.cs"] = Program }, seeds: 1, moves));

        Assert.Equal(["client storm 1: undecided. “Nodes Keep Running” was broken before the search began."], found.Trials);
    }

    private static Dictionary<string, string> Greeting(string relay) => new()
    {
        ["Program.cs"] = $"""
            using Akka.Actor;
            var system = ActorSystem.Create("race");
            {Sends}
            {relay}.Tell("Hello");
            await system.WhenTerminated;
            {Actors}
            """,
    };

    private static Dictionary<string, string> Shop(string key) => new()
    {
        ["Shop/Shop.csproj"] = WebApplicationTests.WebProject,
        ["Shop/Program.cs"] = Checkout.Replace("KEY", key, StringComparison.Ordinal),
        ["CheckoutTest.cs"] = CheckoutTest,
    };
}
