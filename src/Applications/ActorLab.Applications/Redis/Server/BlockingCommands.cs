using System.Globalization;

namespace ActorLab.RedisServer;

/// <summary>A blocking command is its plain form, tried again after every change. So no pop happens unseen by the replica.</summary>
internal static class BlockingCommands
{
    public static bool Has(string name) =>
        name is "BLPOP" or "BRPOP" or "BZPOPMIN" or "BZPOPMAX" or "BLMOVE" or "BRPOPLPUSH" or "BLMPOP" or "BZMPOP";

    /// <returns>Zero for no limit; negative if it is not a valid one.</returns>
    public static double SecondsOf(string[] words) =>
        double.TryParse(words[0] is "BLMPOP" or "BZMPOP" ? words[1] : words[^1], CultureInfo.InvariantCulture, out var time) ? time : -1;

    public static Resp Try(Server server, Session session, string[] words)
    {
        if (words.Length < 3)
        {
            return Command.WrongArity(words[0]);
        }

        if (SecondsOf(words) < 0)
        {
            return Resp.Error("ERR timeout is not a float or out of range");
        }

        var plain = words[0][1..];
        if (plain is "LMOVE" or "RPOPLPUSH" or "LMPOP" or "ZMPOP")
        {
            return server.Run(session, [plain, .. plain is "LMPOP" or "ZMPOP" ? words[2..] : words[1..^1]]);
        }

        foreach (var key in words[1..^1].Where(key => session.Call("EXISTS", key).Text == "1"))
        {
            var popped = server.Run(session, [plain, key]);
            return popped.IsError ? popped : Resp.List([Resp.Bulk(key), .. popped.Items ?? [popped]]);
        }

        return session.NullList;
    }
}
