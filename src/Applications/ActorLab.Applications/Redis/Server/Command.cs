namespace ActorLab.RedisServer;

/// <summary>What is known of a command that works on keys.</summary>
/// <param name="Arity">Its number of words, as Redis gives it: a negative one is a minimum.</param>
/// <param name="Type">The type that its sources must have; null for any.</param>
/// <param name="Writes">Whether it may change its keys.</param>
internal sealed record Command(int Arity, string? Type, bool Writes)
{
    private static readonly Dictionary<string, Command> Known = new(
    [
        .. Rows(null, writes: false, "EXISTS:-2 TYPE:2 TTL:2 PTTL:2 EXPIRETIME:2 PEXPIRETIME:2 MGET:-2 KEYS:2 SCAN:-2 DBSIZE:1 TOUCH:-2"),
        .. Rows(null, writes: true, "DEL:-2 UNLINK:-2 EXPIRE:-3 PEXPIRE:-3 EXPIREAT:-3 PEXPIREAT:-3 PERSIST:2 RENAME:3 RENAMENX:3"),
        .. Rows(null, writes: true, "SET:-3 SETNX:3 SETEX:4 PSETEX:4 MSET:-3 MSETNX:-3 FLUSHDB:-1 FLUSHALL:-1 LMPOP:-4 ZMPOP:-4"),
        .. Rows("string", writes: false, "GET:2 STRLEN:2 GETRANGE:4 GETBIT:3 BITCOUNT:-2"),
        .. Rows("string", writes: true, "GETSET:3 GETDEL:2 GETEX:-2 APPEND:3 SETRANGE:4 SETBIT:4"),
        .. Rows("string", writes: true, "INCR:2 DECR:2 INCRBY:3 DECRBY:3 INCRBYFLOAT:3"),
        .. Rows("hash", writes: false, "HGET:3 HMGET:-3 HGETALL:2 HKEYS:2 HVALS:2 HLEN:2 HEXISTS:3 HSTRLEN:3 HSCAN:-3 HRANDFIELD:-2"),
        .. Rows("hash", writes: true, "HSET:-4 HMSET:-4 HSETNX:4 HDEL:-3 HINCRBY:4 HINCRBYFLOAT:4"),
        .. Rows("list", writes: false, "LLEN:2 LRANGE:4 LINDEX:3 LPOS:-3"),
        .. Rows("list", writes: true, "LPUSH:-3 RPUSH:-3 LPUSHX:-3 RPUSHX:-3 LPOP:-2 RPOP:-2 LSET:4 LREM:4 LTRIM:4 LINSERT:5"),
        .. Rows("list", writes: true, "LMOVE:5 RPOPLPUSH:3"),
        .. Rows("set", writes: false, "SCARD:2 SMEMBERS:2 SISMEMBER:3 SMISMEMBER:-3 SINTER:-2 SUNION:-2 SDIFF:-2 SSCAN:-3"),
        .. Rows("set", writes: false, "SRANDMEMBER:-2 SINTERCARD:-3"),
        .. Rows("set", writes: true, "SADD:-3 SREM:-3 SPOP:-2 SMOVE:4 SINTERSTORE:-3 SUNIONSTORE:-3 SDIFFSTORE:-3"),
        .. Rows("zset", writes: false, "ZCARD:2 ZSCORE:3 ZMSCORE:-3 ZRANK:-3 ZREVRANK:-3 ZCOUNT:4 ZRANGE:-4 ZREVRANGE:-4"),
        .. Rows("zset", writes: false, "ZRANGEBYSCORE:-4 ZREVRANGEBYSCORE:-4 ZSCAN:-3"),
        .. Rows("zset", writes: true, "ZADD:-4 ZINCRBY:4 ZREM:-3 ZPOPMIN:-2 ZPOPMAX:-2 ZREMRANGEBYSCORE:4 ZREMRANGEBYRANK:4"),
    ]);

    /// <returns>Null unless the lab's tests compare the command with Redis.</returns>
    public static Command? Named(string name) => Known.GetValueOrDefault(name);

    /// <summary>Clients try some of these out when they connect, and do without those that fail.</summary>
    public static bool IsAboutServer(string name) => name is "PING" or "ECHO" or "HELLO" or "AUTH" or "SELECT" or "CLIENT" or "CONFIG"
        or "INFO" or "CLUSTER" or "SENTINEL" or "COMMAND" or "TIME" or "ROLE" or "READONLY" or "READWRITE" or "PUBLISH" or "PUBSUB";

    /// <summary>The keys that must have the command's type.</summary>
    public static string[] SourcesOf(string[] words) => words[0] switch
    {
        "SINTER" or "SUNION" or "SDIFF" => words[1..],
        "SINTERSTORE" or "SUNIONSTORE" or "SDIFFSTORE" => words[2..],
        "SINTERCARD" => CountedKeysOf(words),
        _ => [words[1]],
    };

    /// <summary>The keys that it may change. For a command that is not known, that is any of its words.</summary>
    public static string[] TargetsOf(string[] words) => words[0] switch
    {
        "DEL" or "UNLINK" => words[1..],
        "MSET" or "MSETNX" => [.. words.Where((_, index) => index % 2 == 1)],
        "RENAME" or "RENAMENX" or "LMOVE" or "RPOPLPUSH" or "SMOVE" => words[1..3],
        "LMPOP" or "ZMPOP" => CountedKeysOf(words),
        var name when Named(name) is { } command => command.Writes ? [words[1]] : [],
        _ => words[1..],
    };

    public static string[] CountedKeysOf(string[] words) => int.TryParse(words[1], out var count) ? [.. words[2..].Take(count)] : [];

    public static Resp WrongArity(string name) => Resp.Error($"ERR wrong number of arguments for '{name.ToLowerInvariant()}' command");

    public bool Allows(string[] words) => Arity < 0 ? words.Length >= -Arity : words.Length == Arity;

    private static IEnumerable<KeyValuePair<string, Command>> Rows(string? type, bool writes, string rows) =>
        rows.Split(' ').Select(row => row.Split(':'))
            .Select(row => KeyValuePair.Create(row[0], new Command(int.Parse(row[1]), type, writes)));
}
