namespace ActorLab.RedisServer;

/// <summary>Runs one command, script or transaction at a time, as Redis does, and keeps track of the keys that they change.</summary>
internal sealed class Server
{
    private readonly Scripts _scripts;
    private readonly HashSet<int> _databases;
    private long _writtenBytes;

    public Server(string folder)
    {
        _scripts = new Scripts(this);
        Replica = new Replica(new Session(Store), Path.Combine(Directory.CreateDirectory(folder).FullName, "replica"));
        _databases = Replica.Restore();
    }

    public Lock Gate { get; } = new();

    public GarnetStore Store { get; } = new();

    public Replica Replica { get; }

    public List<Watch> Watches { get; } = [];

    /// <summary>The connections that wait in a blocking command, longest first.</summary>
    public List<Connection> Blocked { get; } = [];

    public async Task Replicate()
    {
        while (true)
        {
            await Task.Delay(TimeSpan.FromSeconds(1));
            lock (Gate)
            {
                Replica.CatchUp();
            }
        }
    }

    /// <summary>Never waits: a blocking command that finds nothing answers null.</summary>
    public Resp Run(Session session, string[] words)
    {
        var name = words[0];
        var option = words.ElementAtOrDefault(1)?.ToUpperInvariant();
        switch (name)
        {
            case "EVAL" or "EVALSHA" or "EVAL_RO" or "EVALSHA_RO":
                return _scripts.Evaluate(session, words);
            case "SCRIPT":
                return _scripts.Manage(option, words);
            case "UNWATCH":
                return Resp.Ok; // in a transaction, whose watches have ended
            case "SAVE" or "BGSAVE":
                Replica.CatchUp();
                return name == "SAVE" ? Resp.Ok : new('+', "Background saving started");
            case "CLIENT" when option is "TRACKING" or "KILL" or "LIST" or "PAUSE" or "REPLY" or "UNBLOCK":
                return Caveats.Differs($"cannot run CLIENT {option} here");
            case "CONFIG" when option == "SET":
                return Caveats.Differs("does not have the settings of CONFIG SET");
            case var _ when Command.IsAboutServer(name):
                return session.Call(words);
            case var _ when BlockingCommands.Has(name):
                return BlockingCommands.Try(this, session, words);
            case var _ when Command.Named(name)?.Allows(words) == false:
                return Command.WrongArity(name);
            default:
                return RunOnKeys(session, words);
        }
    }

    /// <summary>Whether Redis counts it as a change even if the value is the same afterwards.</summary>
    private static bool AlwaysModifies(string[] words, Resp reply, bool existed) => !reply.IsError && words[0] switch
    {
        "GETSET" or "SETEX" or "PSETEX" or "MSET" or "HSET" or "HMSET" or "LSET" or "APPEND" => true,
        "INCRBY" or "DECRBY" or "INCRBYFLOAT" or "HINCRBY" or "HINCRBYFLOAT" => true,
        "SET" => !Corrections.Has(words[3..], existed ? "NX" : "XX"),
        "LTRIM" => existed,
        "LMOVE" or "RPOPLPUSH" => !reply.IsNull,
        "RENAME" => words[1] != words[2],
        "EXPIRE" or "PEXPIRE" or "EXPIREAT" or "PEXPIREAT" or "SINTERSTORE" or "SUNIONSTORE" or "SDIFFSTORE" => reply.Text != "0",
        _ => false,
    };

    private Resp RunOnKeys(Session session, string[] words)
    {
        var name = words[0];
        _databases.Add(session.Database);
        var targets = name is "FLUSHDB" or "FLUSHALL"
            ? _databases.Where(database => name == "FLUSHALL" || database == session.Database).SelectMany(Replica.KeysOf).ToList()
            : Command.TargetsOf(words).Select(key => new Key(session.Database, key)).ToList();
        var reply = Corrections.Run(session, words);
        foreach (var key in targets)
        {
            Replica.Changed(key);
            foreach (var watch in Watches.Where(watch => watch.Key == key))
            {
                watch.IsModified |= AlwaysModifies(words, reply, existed: watch.State != "") || Replica.StateOf(key) != watch.State;
            }
        }

        _writtenBytes += targets.Count == 0 ? 0 : words.Sum(word => (long)word.Length);
        if (_writtenBytes > GarnetStore.MaxWrittenBytes)
        {
            Caveats.Differs("may drop keys once 1 GB has been written");
        }

        if (reply.IsError && reply.Text!.StartsWith("ERR unknown", StringComparison.OrdinalIgnoreCase))
        {
            return Caveats.Differs($"does not have {name}");
        }

        if (Command.Named(name) is null)
        {
            Caveats.Ran(name);
        }

        return reply;
    }
}

/// <summary>A key under WATCH, with its state at that time.</summary>
internal sealed record Watch(Connection Owner, Key Key, string State)
{
    public bool IsModified { get; set; }
}
