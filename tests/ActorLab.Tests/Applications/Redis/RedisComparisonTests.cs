using ActorLab.RedisServer;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Applications;

/// <summary>Claim: the lab's server answers as Redis does, or says that it cannot.</summary>
[Trait("Tier", "CI")]
public sealed class RedisComparisonTests : IDisposable
{
    private readonly string _folder = Directory.CreateTempSubdirectory("actorlab-test-").FullName;

    [RedisFact]
    public Task Random_commands_give_the_same_replies_and_data_also_after_a_failover() => Compare(firstSeed: 1, seeds: 8);

    [RedisFact]
    [Trait("Tier", "Weekly")]
    public Task So_do_many_more() => Compare(firstSeed: 100, seeds: 300);

    [RedisFact]
    public async Task Scripts_and_two_clients_see_the_same()
    {
        using var real = await RedisProcess.StartReal(_folder);
        using var lab = await RedisProcess.StartLab(_folder);
        using var realClient = real.Connect();
        using var labClient = lab.Connect();
        Assert.All(LinesOf("scripts.lua"), script => Assert.Equal(Evaluate(realClient, script), Evaluate(labClient, script)));
        Assert.Equal(Converse(real, "2"), Converse(lab, "2"));
        Assert.Equal(Converse(real, "3"), Converse(lab, "3"));

        static string Evaluate(RedisClient client, string script) => RedisComparison.Show("", client.Call("EVAL", script, "1", "k", "7"));
    }

    [Fact]
    public async Task A_failover_gives_a_state_that_the_server_had()
    {
        var states = new List<string>();
        using (var first = await RedisProcess.StartLab(_folder))
        {
            using var client = first.Connect();
            client.Call(["SADD", "open", .. Enumerable.Range(0, 30).Select(job => $"{job}")]);
            client.Call("PFADD", "visitors", "a", "b");
            client.Call("HSET", "session", "token", "1");
            client.Call("HPEXPIREAT", "session", "4100000000000", "FIELDS", "1", "token");
            for (var job = 0; job < 20; job++)
            {
                client.Call("EVAL", "redis.call('hset', 'done', redis.call('spop', 'open'), math.random(1000))", "0");
                states.Add(RedisComparison.StateOf(client));
                if (job == 10)
                {
                    client.Call("SAVE");
                }
            }
        }

        using var second = await RedisProcess.StartLab(_folder);
        using var again = second.Connect();
        Assert.Contains(RedisComparison.StateOf(again), states[10..]);
        Assert.Equal("2", again.Call("PFCOUNT", "visitors").Text);
        Assert.Equal("4100000000000", again.Call("HPEXPIRETIME", "session", "FIELDS", "1", "token").Texts[0]);
    }

    [Fact]
    public async Task What_it_lacks_is_reported_and_nothing_is_evicted()
    {
        using var lab = await RedisProcess.StartLab(_folder);
        using var client = lab.Connect();
        client.Call("XADD", "log", "*", "a", "1");
        Assert.Equal("differs: does not have XADD", await lab.AwaitLine("differs"));
        client.Call("EVAL", "redis.pcall('sort', 'list')", "0");
        Assert.Equal("ran: a Lua script", await lab.AwaitLine("ran"));
        Assert.Equal("differs: does not have SORT", await lab.AwaitLine("differs"));

        var large = new string('a', 3_000_000);
        client.Call("SET", "first", large);
        for (var key = 0; key < 800; key++)
        {
            client.Call("SETRANGE", $"{key}", "100000", "a");
        }

        Assert.Equal(large, client.Call("GET", "first").Text);
        Assert.Equal("801", client.Call("DBSIZE").Text);
    }

    public void Dispose() => Directory.Delete(_folder, recursive: true);

    private static List<string> LinesOf(string file) =>
        [.. File.ReadLines($"{Repository.Root}/tests/ActorLab.Tests/Applications/Redis/{file}").Where(line => line[0] != '#')];

    private static List<string> Converse(RedisProcess server, string protocol)
    {
        using var first = server.Connect();
        using var second = server.Connect();
        first.Call("HELLO", protocol);

        // Both commands come in one packet, so the client is blocked by the time that it has the answer to PING.
        first.Send(["PING"], ["BLPOP", "jobs", "0"]);
        Resp[] replies =
        [
            first.Receive(), second.Call("RPUSH", "jobs", "a", "b"), first.Receive(),
            first.Call("WATCH", "jobs"), second.Call("LPOP", "jobs"), first.Call("MULTI"), first.Call("EXEC"),
            first.Call("SUBSCRIBE", "news"), second.Call("PUBLISH", "news", "a"), first.Receive(), first.Call("PING"),
            first.Call("PSUBSCRIBE", "old*"), second.Call("EVAL", "return redis.call('publish', 'older', 4/2)", "0"), first.Receive(),
            first.Call("UNSUBSCRIBE", "news"), first.Call("PUNSUBSCRIBE", "old*"), first.Call("PING"),
            second.Call("EVALSHA", second.Call("SCRIPT", "LOAD", "return 1").Text!, "0"), second.Call("SCRIPT", "LOAD", "return 2"),
            second.Call("EVALSHA", new string('0', 40), "0"),
        ];
        return [.. replies.Select(reply => RedisComparison.Show("", reply))];
    }

    private async Task Compare(int firstSeed, int seeds)
    {
        using var real = await RedisProcess.StartReal(_folder);
        using (var lab = await RedisProcess.StartLab(_folder))
        {
            foreach (var seed in Enumerable.Range(firstSeed, seeds))
            {
                using var realClient = real.Connect();
                using var labClient = lab.Connect();
                var difference = new RedisComparison(realClient, labClient, LinesOf("commands.txt"), seed).Run(rounds: 50);
                Assert.True(difference is null, difference);
                labClient.Call("SAVE");
            }
        }

        using var replica = await RedisProcess.StartLab(_folder);
        using var expected = real.Connect();
        using var actual = replica.Connect();
        for (var database = 0; database < 2; database++)
        {
            expected.Call("SELECT", $"{database}");
            actual.Call("SELECT", $"{database}");
            Assert.Equal(RedisComparison.StateOf(expected), RedisComparison.StateOf(actual));
        }
    }
}
