using System.Text;

namespace ActorLab.RedisServer;

internal sealed record Key(int Database, string Name);

/// <summary>
/// A file that stands for the replica, and from which the next server starts. It gets the values of changed keys, not the commands, since
/// a command such as SPOP does something else when it is repeated. Each batch is the state between two commands.
/// </summary>
internal sealed class Replica(Session session, string file)
{
    private readonly HashSet<Key> _changed = [];

    /// <summary>The commands that create the key as it is now; none if it does not exist.</summary>
    public static List<string[]> Dump(Session session, string key)
    {
        string[]? create = session.Call("TYPE", key).Text switch
        {
            "string" => ["SET", key, .. session.Call("GET", key).Texts],
            "list" => ["RPUSH", key, .. session.Call("LRANGE", key, "0", "-1").Texts],
            "set" => ["SADD", key, .. session.Call("SMEMBERS", key).Texts],
            "hash" => ["HSET", key, .. session.Call("HGETALL", key).Texts],
            "zset" => ["ZADD", key, .. Enumerable.Reverse(session.Call("ZRANGE", key, "0", "-1", "WITHSCORES").Texts)],
            _ => null,
        };
        var expiry = session.Call("PEXPIRETIME", key).Text!;
        if (create is not { Length: > 2 } || expiry == "-2")
        {
            return [];
        }

        List<string[]> commands = [create];
        if (create[0] == "HSET")
        {
            var fields = create[2..].Chunk(2).Select(pair => pair[0]).ToList();
            var expiries = session.Call(["HPEXPIRETIME", key, "FIELDS", $"{fields.Count}", .. fields]).Texts;
            foreach (var (field, at) in fields.Zip(expiries).Where(pair => pair.Second != "-1"))
            {
                commands.Add(["HPEXPIREAT", key, at, "FIELDS", "1", field]);
            }
        }

        if (expiry != "-1")
        {
            commands.Add(["PEXPIREAT", key, expiry]);
        }

        return commands;
    }

    public string StateOf(Key key) => string.Concat(Dump(session.In(key.Database), key.Name).Select(Resp.Command));

    public IEnumerable<Key> KeysOf(int database) => session.In(database).Call("KEYS", "*").Texts.Select(name => new Key(database, name));

    public void Changed(Key key) => _changed.Add(key);

    public void CatchUp()
    {
        var batch = new List<string[]>();
        foreach (var key in _changed)
        {
            batch.AddRange([["SELECT", $"{key.Database}"], ["DEL", key.Name], .. Dump(session.In(key.Database), key.Name)]);
        }

        _changed.Clear();
        if (batch.Count > 0)
        {
            File.AppendAllBytes(file, Encoding.Latin1.GetBytes($"{Resp.List(batch.Select(Resp.Command))}"));
        }
    }

    /// <returns>The databases that it has written to.</returns>
    public HashSet<int> Restore()
    {
        var databases = new HashSet<int>();
        ReadOnlySpan<char> rest = File.Exists(file) ? Encoding.Latin1.GetString(File.ReadAllBytes(file)) : "";
        while (Resp.Read(ref rest) is { } batch)
        {
            foreach (var command in batch.Items!)
            {
                Corrections.Run(session, command.Texts);
                databases.Add(session.Database);
            }
        }

        return databases;
    }
}
