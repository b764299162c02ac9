namespace ActorLab.RedisServer;

/// <summary>Single commands whose results in Garnet differ from those of Redis. RedisComparisonTests shows each difference.</summary>
internal static partial class Corrections
{
    private static readonly Resp WrongType = Resp.Error("WRONGTYPE Operation against a key holding the wrong kind of value");
    private static readonly Resp NotInteger = Resp.Error("ERR value is not an integer or out of range");
    private static readonly Resp NotFloat = Resp.Error("ERR value is not a valid float");
    private static readonly Resp NoSuchKey = Resp.Error("ERR no such key");
    private static readonly Resp BadSyntax = Resp.Error("ERR syntax error");

    public static Resp Run(Session session, string[] words)
    {
        if (Command.Named(words[0])?.Type is { } type && !Array.TrueForAll(Command.SourcesOf(words), key => MayBe(session, key, type)))
        {
            return WrongType;
        }

        words = [.. words.Select((word, at) => IsIndex(words, at) ? Narrow(word) : word)];
        return OnKey(session, words) ?? OnString(session, words) ?? OnCollection(session, words) ?? session.Call(words);
    }

    /// <returns>Null if Garnet's own result is right.</returns>
    private static Resp? OnKey(Session session, string[] words) => words switch
    {
        ["SWAPDB" or "SSUBSCRIBE" or "SUNSUBSCRIBE" or "SPUBLISH" or "MONITOR", ..] =>
            Caveats.Differs($"cannot run {words[0]} as Redis does"),
        ["KEYS", _] => Existing(session, session.Call(words)),
        ["DBSIZE"] => Resp.Number(Existing(session, session.Call("KEYS", "*")).Items?.Length ?? 0),
        ["SCAN", ..] when session.Call(words).Items is [var cursor, var keys] => Resp.List(cursor, Existing(session, keys)),
        ["TOUCH", .. var keys] => session.Call(["EXISTS", .. keys]),
        ["FLUSHDB" or "FLUSHALL", ..] => session.Call(words[0]), // with ASYNC too, the keys are gone at once
        ["RENAME" or "RENAMENX", var key, _] when !Exists(session, key) => NoSuchKey,
        ["PERSIST" or "EXPIRE" or "PEXPIRE" or "EXPIREAT" or "PEXPIREAT", var key, ..] when !Exists(session, key) => Resp.Number(0),
        ["RENAMENX", _, var target] when Exists(session, target) => Resp.Number(0),
        ["EXPIRE" or "PEXPIRE" or "EXPIREAT" or "PEXPIREAT", var key, var time, .. var options] when Integer(time) <= 0 =>
            session.Call(["PEXPIREAT", key, "1", .. options]),
        _ => null,
    };

    /// <summary>Garnet lists a deleted key again after a write that did nothing to it.</summary>
    private static Resp Existing(Session session, Resp keys) =>
        keys.IsError ? keys : Resp.List(keys.Items!.Where(key => Exists(session, key.Text!)));

    private static bool IsIndex(string[] words, int at) => words[0] switch
    {
        "GETRANGE" or "LRANGE" or "LTRIM" or "ZREVRANGE" or "ZREMRANGEBYRANK" => at is 2 or 3,
        "LINDEX" or "LSET" or "LREM" or "LPOP" or "RPOP" or "SPOP" or "ZPOPMIN" or "ZPOPMAX" => at == 2,
        "ZRANGE" when !Has(words[4..], "BYSCORE") => at is 2 or 3,
        "ZRANGE" or "ZRANGEBYSCORE" or "ZREVRANGEBYSCORE" => at > 4,
        _ => false,
    };

    /// <summary>Garnet reads indexes and counts as 32 bits.</summary>
    private static string Narrow(string word) =>
        Integer(word) is { } number ? $"{Math.Clamp(number, -1_000_000_000, 1_000_000_000)}" : word;

    /// <summary>Redis accepts no plus sign and no leading zeros.</summary>
    private static long? Integer(string? word) => long.TryParse(word, out var number) && $"{number}" == word ? number : null;

    public static bool Has(string[] options, string option) => options.Contains(option, StringComparer.OrdinalIgnoreCase);

    private static bool Exists(Session session, string key) => session.Call("EXISTS", key).Text == "1";

    private static bool MayBe(Session session, string key, string type) =>
        session.Call("TYPE", key).Text is var actual && (actual == type || actual == "none");
}
