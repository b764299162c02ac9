using System.Collections.Concurrent;
using ActorLab.Agent;

namespace ActorLab.Specs.Applications;

/// <summary><c>lab test --app</c>: each judge holds for what is right, and breaks for what is wrong.</summary>
[Trait("Tier", "CI")]
public sealed class AppTestSpecs
{
    private static readonly string[] Briefly = ["--faults", "none", "--time", "3s", "--rate", "100", "--recovery", "5s"];
    private static readonly string[] Calm = ["--faults", "none", "--time", "5s", "--recovery", "5s"];

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Every_kind_of_workload_holds_where_it_is_right()
    {
        var run = await LabTest.Run<InMemory>(Briefly);
        run.RequireHolds();
        Assert.Contains(
            "Set set, Counter counter, Register register, Queue queue, Bank bank, Echoes", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    public async Task And_breaks_where_it_is_wrong()
    {
        var run = await LabTest.Run<InMemory>([.. Briefly, "--env", "FORGET=1"]);
        run.RequireBroken();
        Assert.Contains("6 broken", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Operations_that_all_fail_are_no_evidence()
    {
        var run = await LabTest.Run<InMemory>([.. Briefly, "--env", "REFUSE=1"]);
        Assert.Throws<SpecFailure>(run.RequireHolds);
        Assert.Null(run.Failure);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task Without_a_description_a_cluster_that_stays_split_is_broken()
    {
        var seeds = "akka.cluster.seed-nodes=[\"akka.tcp://plain@0.0.0.0:4053\"]";
        var run = await Test(Apps.Plain, [.. Briefly, "--nodes", "2", "--seed-nodes", "as-configured", "--settings", seeds]);
        Assert.Equal("Whole Cluster", run.Failure);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task The_shop_loses_a_write_only_if_it_replies_before_it_persists()
    {
        string[] faults = ["--faults", "journal.fail=2s", "--time", "10s"];
        (await Test(Apps.Example("shop.cs"), faults)).RequireHolds();
        var wrong = await Test(Apps.Example("shop.cs"), [.. faults, "--env", "MISTAKE=ReplyBeforePersist"]);
        Assert.Matches("^(Set basket|Counter total)$", wrong.Failure);
    }

    /// <summary>
    /// The processes' hash codes are random. Now and then they put no entity on two nodes, and only send messages in circles. That run
    /// must be broken too, and new processes get another try.
    /// </summary>
    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task An_entity_on_two_nodes_is_seen()
    {
        const int maxTries = 4;
        var tries = 0;
        LabTestResult run;
        do
        {
            run = await Test(Apps.Example("shop.cs"), [.. Calm, "--env", "MISTAKE=HashCodeShard"]);
            run.RequireBroken();
        }
        while (run.Failure != "One Instance" && ++tries < maxTries);

        Assert.Contains("One Instance: The entity baskets/", run.Output, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_singleton_on_two_nodes_is_seen()
    {
        // Each node knows only itself. With any other seed, it would join a node that happened to start earlier.
        const string onlySelf = """akka.cluster.seed-nodes=["akka.tcp://shop@this.shop.invalid:4053"]""";
        string[] threeClusters = ["--seed-nodes", "as-configured", "--settings", onlySelf];
        var run = await Test(Apps.Example("shop.cs"), [.. Calm, .. threeClusters]);
        run.RequireBroken();
        Assert.Equal("One Instance", run.Failure);
    }

    private static Task<LabTestResult> Test(string app, params string[] arguments) =>
        LabTest.Run(typeof(Lab.Lab), ["--app", app, .. arguments]);

    /// <summary>One node, whose objects are in its memory. With FORGET, every write of an odd number is lost.</summary>
    private sealed class InMemory : ClusterApp
    {
        private static readonly ConcurrentQueue<(string Key, long Value)> Writes = [];
        private static readonly ConcurrentQueue<long> Waiting = [];
        private static readonly long[] Balances = [5_000, 5_000];

        public InMemory()
        {
            Nodes<PlainApp.Program>(1);
            Set("set", (_, key, value) => Write(key, value), (_, key) => Task.FromResult(Read(key)), keys: 1);
            Counter("counter", (_, key, value) => Write(key, value), (_, key) => Task.FromResult(Read(key).Sum()), keys: 1);
            Register("register", (_, key, value) => Write(key, value),
                (_, key) => Task.FromResult(Read(key).Cast<long?>().LastOrDefault()), 1);
            Queue("queue", (_, value) => Unless(value, () => Waiting.Enqueue(value)),
                _ => Task.FromResult(Waiting.TryDequeue(out var value) ? value : (long?)null));
            Bank("bank", accounts: 2, total: 10_000, (_, from, to, amount) => Transfer(int.Parse(from), int.Parse(to), amount), _ =>
            {
                lock (Balances)
                {
                    return Task.FromResult(Balances.ToArray());
                }
            });
            Operation("echo", async (_, number) =>
            {
                var echo = 0L;
                await Unless(number, () => echo = number);
                return echo;
            });
            Finally("Echoes", (_, calls) =>
                Task.FromResult(calls.Any(call => call.IsAcknowledged && call.Reply?.GetInt64() != call.Number) ? "one differs." : null));
        }

        private static Task Unless(long value, Action write)
        {
            if (Environment.GetEnvironmentVariable("FORGET") is null || value % 2 == 0)
            {
                write();
            }

            return Environment.GetEnvironmentVariable("REFUSE") is null ? Task.CompletedTask : throw new IOException("The store is away.");
        }

        private static Task Write(string key, long value) => Unless(value, () => Writes.Enqueue((key, value)));

        private static long[] Read(string key) => [.. Writes.Where(write => write.Key == key).Select(write => write.Value)];

        private static Task Transfer(int from, int to, long amount)
        {
            lock (Balances)
            {
                Balances[from] -= amount;
                return Unless(amount, () => Balances[to] += amount);
            }
        }
    }
}
