using System.Globalization;
using ActorLab.RedisServer;

namespace ActorLab.Tests.Applications;

/// <summary>Sends the same random commands to Redis and to the lab's server, and compares the replies and the data.</summary>
internal sealed class RedisComparison(RedisClient real, RedisClient lab, IReadOnlyList<string> templates, int seed)
{
    private const string InScript = "return redis.call(unpack(ARGV))";

    private static readonly string[] Keys = ["s1", "s2", "h1", "h2", "l1", "l2", "e1", "e2", "z1", "z2"];

    private readonly Random _random = new(seed);

    /// <summary>All data in the client's database.</summary>
    public static string StateOf(RedisClient client)
    {
        var keys = client.Call("KEYS", "*").Texts.Order(StringComparer.Ordinal).ToList();
        client.Send([.. keys.Select(key => new[] { "TYPE", key })]);
        var reads = keys.ConvertAll<string[]>(key => client.Receive().Text switch
        {
            "hash" => ["HGETALL", key],
            "list" => ["LRANGE", key, "0", "-1"],
            "set" => ["SMEMBERS", key],
            "zset" => ["ZRANGE", key, "0", "-1", "WITHSCORES"],
            _ => ["GET", key],
        });
        client.Send([.. reads.SelectMany(read => new[] { read, ["TTL", read[1]] })]);
        return string.Join(' ', reads.Select(read => $"{read[1]}={Show(read[0], client.Receive())}{Show("TTL", client.Receive())}"));
    }

    /// <summary>Leaves out what Redis does not promise: the order of unordered items, the wording of errors, and exact times.</summary>
    public static string Show(string command, Resp reply)
    {
        if (reply.Items is null)
        {
            var isTime = command is "TTL" or "PTTL" or "EXPIRETIME" or "PEXPIRETIME" && reply is { Kind: ':', Text: not ['-', ..] };
            return isTime ? ":time" : $"{reply.Kind}{(reply.IsError ? reply.Text!.Split(' ')[0] : reply.Text ?? "(null)")}";
        }

        var items = reply.Items.Select(item => Show(command, item));
        if (command is "HGETALL" or "HSCAN" or "ZSCAN")
        {
            items = items.Chunk(2).Select(pair => string.Concat(pair)).Order(StringComparer.Ordinal);
        }
        else if (command is "KEYS" or "SCAN" or "HKEYS" or "HVALS" or "SMEMBERS" or "SSCAN" or "SPOP" or "SINTER" or "SUNION" or "SDIFF"
            or "SRANDMEMBER" or "HRANDFIELD")
        {
            items = items.Order(StringComparer.Ordinal);
        }

        return $"{reply.Kind}[{string.Join(',', items)}]";
    }

    /// <returns>The first difference; null if there is none.</returns>
    public string? Run(int rounds)
    {
        foreach (var client in new[] { real, lab })
        {
            client.Call("HELLO", (2 + (seed % 2)).ToString(CultureInfo.InvariantCulture));
            client.Call("FLUSHALL");
        }

        var before = "";
        for (var round = 0; round < rounds; round++)
        {
            var plain = DrawSome();
            var queued = DrawSome().FindAll(words => words[0] != "WATCH");
            List<string[]> commands = [.. plain, ["MULTI"], .. queued, [Pick(["EXEC", "EXEC", "EXEC", "DISCARD"])]];
            string[][] sent = [.. commands.Select(SometimesInScript)];
            var expected = Observe(real);
            var actual = Observe(lab);
            if (!expected.SequenceEqual(actual))
            {
                var (inRedis, inLab) = expected.Zip(actual).First(pair => pair.First != pair.Second);
                var batch = string.Join("; ", sent.Select(words => string.Join(' ', words)));
                return $"Seed {seed}, round {round}\nRedis: {inRedis}\nlab: {inLab}\nbefore: {before}\nsent: {batch}";
            }

            before = expected[^1];

            List<string> Observe(RedisClient client)
            {
                client.Send(sent);
                var replies = commands.ConvertAll(_ => client.Receive());
                var ending = replies[^1].Items is { } items ? queued.Zip(items, Describe) : [Describe(commands[^1], replies[^1])];
                return [.. commands[..^1].Zip(replies, Describe), .. ending, StateOf(client)];
            }
        }

        return null;
    }

    /// <summary>A command can be wrong both in its arguments and in its key's type. Which of them is reported is not compared.</summary>
    private static string Describe(string[] words, Resp reply) =>
        $"{string.Join(' ', words)} -> {Show(words[0], reply).Replace("-WRONGTYPE", "-ERR", StringComparison.Ordinal)}";

    /// <summary>Versions of Redis differ on whether a script may call the blocking commands, such as BLPOP.</summary>
    private string[] SometimesInScript(string[] words) => words[0] is ['B', ..] or "MULTI" or "EXEC" or "DISCARD" || _random.Next(6) > 0
        ? words
        : ["EVAL", InScript, "0", .. words];

    private List<string[]> DrawSome() => [.. Enumerable.Range(0, _random.Next(14)).Select(_ => Draw())];

    private string Pick(IReadOnlyList<string> choices) => choices[_random.Next(choices.Count)];

    private string[] Draw() =>
        [.. Pick(templates).Split(' ').Select(word => Pick(word.Split('|'))).Where(word => word.Length > 0).Select(Fill)];

    private string Fill(string word) => word switch
    {
        "$v" => Pick(["a", "hello", "", "0", "7", "-3", "007", "1.5", "+1"]),
        "$m" => Pick(["a", "b", "c", "1", ""]),
        "$n" => Pick(["1", "0", "-5", "3000000000", "1.5", "x"]),
        "$i" => Pick(["0", "0", "1", "2", "-1", "-1", "-2", "100", "-100", "9223372036854775807"]),
        "$c" => Pick(["0", "1", "2", "9", "-1"]),
        "$f" => Pick(["0", "1", "2", "-1", "2.5", "inf", "-inf"]),
        "$b" => Pick(["0", "1", "(1", "2.5", "(2.5", "-inf", "+inf"]),
        "$t" => Pick(["1000000", "1000000", "4000000000", "0", "-1"]),
        ['$', var type] => type == 'k' || _random.Next(12) == 0 ? Pick(Keys) : $"{type}{Pick(["1", "2"])}",
        _ => word.Replace('~', ' '),
    };
}
