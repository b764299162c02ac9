using System.Globalization;

namespace ActorLab.RedisServer;

// Strings, and the numbers in strings and hashes.
internal static partial class Corrections
{
    private const int MaxStringBytes = 512 << 20;

    /// <inheritdoc cref="OnKey"/>
    private static Resp? OnString(Session session, string[] words) => words switch
    {
        ["MGET", .. var keys] => Resp.List(session.Call(["MGET", .. keys]).Items!.Select(value => value.IsNull ? session.Null : value)),
        ["SET", var key, _, _, ..] when !MayBe(session, key, "string") => SetOverCollection(session, words),
        ["GETEX", var key, ..] when !Exists(session, key) => session.Null,
        ["GETEX", var key, var unit, var time] when Has(["EXAT", "PXAT"], unit) && Integer(time) > 0 =>
            GetAndExpire(session, [Has(["EXAT"], unit) ? "EXPIREAT" : "PEXPIREAT", key, time]),
        ["SETRANGE", var key, var offset, var text] when Integer(offset) is >= 0 and < MaxStringBytes and var start =>
            SetRange(session, key, (int)start, text),
        ["SETBIT" or "BITFIELD" or "PFADD", _, ..] => KeepExpiry(session, words),
        ["INCR" or "DECR" or "INCRBY" or "DECRBY", var key, ..] when Integer(NumberIn(session.Call("GET", key))) is null => NotInteger,
        ["INCRBYFLOAT", var key, var amount] =>
            AddFloat(session.Call("GET", key), amount, sum => session.Call("SET", key, sum, "KEEPTTL")),
        ["HINCRBY", var key, var field, var amount] =>
            (Int128?)Integer(NumberIn(session.Call("HGET", key, field))) + Integer(amount) is { } sum && sum == (long)sum
                ? null
                : NotInteger,
        ["HINCRBYFLOAT", var key, var field, var amount] =>
            AddFloat(session.Call("HGET", key, field), amount, sum => SetField(session, key, field, sum)),
        _ => null,
    };

    private static string NumberIn(Resp value) => value.IsNull ? "0" : value.Text!;

    /// <summary>Garnet deletes the collection first, and then looks at the options.</summary>
    private static Resp SetOverCollection(Session session, string[] words)
    {
        var options = words[3..];
        if (Array.Exists(options, option => Integer(option) <= 0))
        {
            return Resp.Error("ERR invalid expire time in 'set' command");
        }

        if (Has(options, "GET") || Has(options, "NX"))
        {
            return Has(options, "GET") ? WrongType : session.Null;
        }

        KeepExpiry(session, ["SET", words[1], ""]);
        return session.Call(words);
    }

    private static Resp GetAndExpire(Session session, string[] expire)
    {
        var value = session.Call("GET", expire[1]);
        session.Call(expire);
        return value;
    }

    /// <summary>Garnet fills a gap with bytes of an earlier value.</summary>
    private static Resp SetRange(Session session, string key, int start, string text)
    {
        var value = session.Call("GET", key).Text ?? "";
        if (text.Length > 0)
        {
            value = value.PadRight(start + text.Length, '\0').Remove(start, text.Length).Insert(start, text);
            session.Call("SET", key, value, "KEEPTTL");
        }

        return Resp.Number(value.Length);
    }

    /// <summary>Garnet forgets the expiry when the value grows.</summary>
    private static Resp KeepExpiry(Session session, string[] words)
    {
        var expiry = session.Call("PEXPIRETIME", words[1]).Text!;
        var reply = session.Call(words);
        if (Integer(expiry) > 0)
        {
            session.Call("PEXPIREAT", words[1], expiry);
        }

        return reply;
    }

    private static void SetField(Session session, string key, string field, string value)
    {
        var expiry = session.Call("HPEXPIRETIME", key, "FIELDS", "1", field).Texts[0];
        session.Call("HSET", key, field, value);
        if (Integer(expiry) > 0)
        {
            session.Call("HPEXPIREAT", key, expiry, "FIELDS", "1", field);
        }
    }

    /// <summary>Redis adds with more precision than a double has, and prints 17 places: 0.1 and 0.2 give 0.3.</summary>
    private static Resp AddFloat(Resp value, string amount, Action<string> store)
    {
        string[] terms = [NumberIn(value), amount];
        if (!Array.TrueForAll(terms, term => Score(term) is { } number && double.IsFinite(number)))
        {
            return NotFloat;
        }

        var sum = terms.Sum(term => decimal.Parse(term, NumberStyles.Float)).ToString("0.#################");
        store(sum);
        return Resp.Bulk(sum);
    }
}
