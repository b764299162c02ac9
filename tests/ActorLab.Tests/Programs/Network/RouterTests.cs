using System.Text;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Programs;

namespace ActorLab.Tests.Programs;

public sealed class RouterTests
{
    private const string Last = "last";

    [Fact]
    public void A_cut_is_one_way_and_spares_clients_and_services()
    {
        var router = RouterOf(Latency.None);
        router.Obey(FaultPlan.None.WithCuts([Link.Parse("n1>n2")]));

        Assert.Equal(["c1", "lin-kv", "n3"], Carry(router, "n2", ("n1", "n1"), ("c1", "c1"), ("lin-kv", "lin-kv"), ("n3", "n3")));
        Assert.Equal(["n2"], Carry(router, "n1", ("n2", "n2")));
        Assert.Equal(1, router.Hits[NodeFacts.Cuts]);
        Assert.Equal(new NetCounts(ClientsSent: 1, ClientsReceived: 1, ServersSent: 6, ServersReceived: 5), router.Counts);
    }

    [Fact]
    public void Rules_strike_by_type_and_their_counts_outlive_them()
    {
        var router = RouterOf(Latency.None);
        router.Obey(FaultPlan.None with
        {
            Version = 1,
            Links = [new LinkRule.Drop { Id = "l1", Message = "a" }, new LinkRule.Duplicate { Id = "l2", Message = "b" }],
        });

        Assert.Equal(["b", "b", "c"], Carry(router, "n2", ("n1", "a"), ("n1", "b"), ("n1", "c")));
        router.Obey(FaultPlan.None with { Version = 2 });
        Assert.Equal((1, 1), (router.Hits["l1"], router.Hits["l2"]));
    }

    [Fact]
    public void The_seed_decides_which_messages_are_lost()
    {
        Assert.Equal(Kept(seed: 1), Kept(seed: 1));
        Assert.NotEqual(Kept(seed: 1), Kept(seed: 2));

        static List<string> Kept(long seed)
        {
            var router = RouterOf(Latency.None, seed);
            router.Obey(FaultPlan.None with { Links = [new LinkRule.Drop { Id = "l1", Probability = 0.5, From = new NodeId("n1") }] });
            return Carry(router, "n2", [.. Enumerable.Range(0, 60).Select(i => ("n1", $"{i}"))]);
        }
    }

    [Theory]
    [InlineData("Constant", false)]
    [InlineData("Uniform", true)]
    [InlineData("Exponential", true)]
    public void Only_a_latency_that_varies_reorders(string shape, bool reorders)
    {
        var latency = new Latency(TimeSpan.FromMilliseconds(100), Enum.Parse<LatencyShape>(shape));
        var route = new Route(new Party("n1", PartyKind.Node), new Party("n2", PartyKind.Node), latency, seed: 1);

        var due = Enumerable.Range(0, 10_000).Select(now => route.Due(now, 0, overtakes: false)).ToList();

        Assert.InRange(due.Select((at, now) => at - now).Average(), 97_000, 103_000);
        Assert.Equal(reorders, !due.SequenceEqual(due.Order()));
    }

    [Fact]
    public void A_node_comes_back_to_an_empty_inbox()
    {
        var router = RouterOf(Latency.None);
        Send(router, "n1", "n2", "before");
        router.Close(router.Find("n2")!);
        Send(router, "n1", "n2", "meanwhile");
        router.Open(router.Find("n2")!);

        Assert.Equal(["after"], Carry(router, "n2", ("n1", "after")));
    }

    [Fact]
    public void A_full_journal_keeps_its_start_and_its_end()
    {
        var (journal, node) = (new Journal(), new Party("n1", PartyKind.Node));
        for (var i = 0; i < 400_000; i++)
        {
            journal.Add(TraceKind.Note, node, null, i, new byte[300]);
        }

        Assert.NotNull(journal.Gap);
        Assert.Equal((0, 399_999), (journal.Read().First().Message, journal.Read().Last().Message));
        Assert.InRange(journal.Read().Sum(entry => entry.Bytes.Length), 32 << 20, 64 << 20);
    }

    private static Router RouterOf(Latency latency, long seed = 1)
    {
        var router = new Router(latency, seed);
        Array.ForEach(["n1", "n2", "n3"], name => router.Add(name, PartyKind.Node));
        router.Add("lin-kv", PartyKind.Service);
        router.Add("c1", PartyKind.Client);
        return router;
    }

    private static void Send(Router router, string from, string to, string type) =>
        router.Send(router.Find(from)!, router.Find(from)!, router.Find(to)!, type, Encoding.UTF8.GetBytes("{}"));

    /// <summary>The types that arrive. A service sends the last message, which nothing strikes.</summary>
    private static List<string> Carry(Router router, string to, params (string From, string Type)[] messages)
    {
        var (arrived, receiver) = (new List<string>(), router.Find(to)!);
        Array.ForEach([.. messages, ("lin-kv", Last)], message => Send(router, message.Item1, to, message.Item2));
        router.Serve(router.Open(receiver), message => arrived.Add(message.Type), () => router.Close(receiver));
        Assert.Equal(Last, arrived[^1]);
        return arrived[..^1];
    }
}
