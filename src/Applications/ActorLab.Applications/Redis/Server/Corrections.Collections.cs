using System.Globalization;

namespace ActorLab.RedisServer;

// Lists, sets and sorted sets.
internal static partial class Corrections
{
    /// <inheritdoc cref="OnKey"/>
    private static Resp? OnCollection(Session session, string[] words) => words switch
    {
        ["LPOS", _, _, .. var options] when options.Chunk(2).Any(pair => Has(pair, "RANK") ? pair[^1] == "0" : Integer(pair[^1]) < 0) =>
            NotInteger,
        ["HGETALL", var key] when session.IsResp3 && !Exists(session, key) => new('%', Items: []),
        ["LTRIM", var key, var start, var stop] when (Integer(start), Integer(stop)) is ({ } first, { } last) =>
            Trim(session, key, first, last),
        ["SRANDMEMBER", _, _] when session.Call(words).Items is { } members => Resp.List(members),
        ["ZMPOP", ..] => session.Call(words) switch { { IsNull: true } => session.NullList, var popped => popped },
        ["ZSCAN", ..] when session.Call(words).Items is [var cursor, var pairs] =>
            Resp.List(cursor, Resp.Command(pairs.Texts.Select((text, at) => at % 2 == 0 ? text : text.Replace("Infinity", "inf")))),
        ["ZADD", var key, .. var rest] => AddScores(session, key, rest),
        ["ZINCRBY", var key, .. var rest] => AddScores(session, key, ["INCR", .. rest]),
        _ => null,
    };

    /// <summary>Garnet removes the wrong items from a list with duplicates.</summary>
    private static Resp Trim(Session session, string key, long first, long last)
    {
        var length = Integer(session.Call("LLEN", key).Text);
        var fromLeft = first < 0 ? length + first : first;
        var fromRight = last < 0 ? -last - 1 : length - last - 1;
        foreach (var (pop, count) in new[] { ("LPOP", fromLeft), ("RPOP", fromRight) })
        {
            if (count > 0 && Exists(session, key))
            {
                session.Call(pop, key, $"{count}");
            }
        }

        return Resp.Ok;
    }

    private static double? Score(string? word) => word?.ToLowerInvariant() switch
    {
        "inf" or "+inf" => double.PositiveInfinity,
        "-inf" => double.NegativeInfinity,
        [<= ' ', ..] or [.., <= ' '] => null,
        _ => double.TryParse(word, NumberStyles.Float, null, out var score) && !double.IsNaN(score) ? score : null,
    };

    /// <summary>Garnet answers wrongly under GT and LT, and corrupts its log if ZADD adds nothing to a new key.</summary>
    private static Resp AddScores(Session session, string key, string[] words)
    {
        var options = words.TakeWhile(word => Has(["NX", "XX", "GT", "LT", "CH", "INCR"], word)).ToArray();
        var pairs = words[options.Length..].Chunk(2).ToList();
        if (pairs is not [.., [_, _]] || (Is("INCR") && pairs.Count > 1) || (Is("GT") && Is("LT"))
            || (Is("NX") && (Is("XX") || Is("GT") || Is("LT"))))
        {
            return BadSyntax;
        }

        if (pairs.Exists(pair => Score(pair[0]) is null))
        {
            return NotFloat;
        }

        var count = 0;
        foreach (var pair in pairs)
        {
            var old = Score(session.Call("ZSCORE", key, pair[1]).Text);
            var score = Score(pair[0])!.Value + (Is("INCR") ? old ?? 0 : 0);
            if (Is(old is null ? "XX" : "NX") || (Is("GT") && score <= old) || (Is("LT") && score >= old))
            {
                continue;
            }

            if (double.IsNaN(score))
            {
                return Resp.Error("ERR resulting score is not a number (NaN)");
            }

            session.Call("ZADD", key, $"{score}".Replace("Infinity", "inf"), pair[1]);
            if (Is("INCR"))
            {
                return session.Call("ZSCORE", key, pair[1]);
            }

            count += old is null || (Is("CH") && old != score) ? 1 : 0;
        }

        return Is("INCR") ? session.Null : Resp.Number(count);

        bool Is(string option) => Has(options, option);
    }
}
