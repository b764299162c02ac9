using System.Buffers;
using System.Text;
using System.Threading.Channels;

namespace ActorLab.RedisServer;

/// <summary>One client, with its transaction, its subscriptions, and the command in which it waits.</summary>
internal sealed class Connection(Server server)
{
    private readonly Channel<string> _output = Channel.CreateUnbounded<string>();
    private readonly Queue<string[]> _input = [];
    private Session? _session;
    private Session? _subscriber;
    private List<string[]>? _transaction;
    private bool _isAborted;
    private bool _isClosed;
    private string[]? _blockedIn;
    private string _partialPush = "";

    private Session Session => _session ??= new Session(server.Store);

    public async Task Serve(Stream stream)
    {
        var writing = Write(stream);
        await Task.WhenAny(Read(stream), writing);
        lock (server.Gate)
        {
            Close();
            server.Blocked.Remove(this);
            Unwatch();
            _session?.Close();
            _subscriber?.Close();
        }

        await writing;
    }

    private void Close()
    {
        _isClosed = true;
        _blockedIn = null;
        _output.Writer.TryComplete();
    }

    private async Task Write(Stream stream)
    {
        while (await _output.Reader.WaitToReadAsync())
        {
            var batch = new StringBuilder();
            while (_output.Reader.TryRead(out var text))
            {
                batch.Append(text);
            }

            await stream.WriteAsync(Encoding.Latin1.GetBytes(batch.ToString()));
        }
    }

    private async Task Read(Stream stream)
    {
        var buffer = new byte[1 << 16];
        var received = new ArrayBufferWriter<char>();
        while (await stream.ReadAsync(buffer) is > 0 and var count)
        {
            Encoding.Latin1.GetChars(buffer.AsSpan(0, count), received);
            lock (server.Gate)
            {
                var rest = received.WrittenSpan;
                while (Resp.Read(ref rest) is { } request)
                {
                    var inline = $"{request.Kind}{request.Text}".Trim().Split(' ', StringSplitOptions.RemoveEmptyEntries);
                    if ((request.Kind == '*' ? request.Texts : inline) is [var name, .. var arguments])
                    {
                        _input.Enqueue([name.ToUpperInvariant(), .. arguments]);
                    }
                }

                if (rest.Length < received.WrittenCount)
                {
                    received = new ArrayBufferWriter<char>();
                    received.Write(rest);
                }

                RunInput();
            }
        }
    }

    private void Send(string text) => _output.Writer.TryWrite(text);

    private void RunInput()
    {
        while (!_isClosed && _blockedIn is null && _input.TryDequeue(out var words))
        {
            try
            {
                Send($"{Answer(words)}");
            }
            catch (SystemException e)
            {
                Send($"{Caveats.Differs($"failed on {words[0]} with {e.GetType().Name}")}");
            }

            var woken = new List<Connection>();
            while (server.Blocked.Find(waiter => waiter.TryUnblock()) is { } served)
            {
                server.Blocked.Remove(served);
                woken.Add(served);
            }

            foreach (var waiter in woken)
            {
                waiter.RunInput();
            }
        }
    }

    /// <returns>Null if the answer is sent in another way.</returns>
    private Resp? Answer(string[] words)
    {
        var name = words[0];
        switch (name)
        {
            case "QUIT":
                Send($"{Resp.Ok}");
                Close();
                return null;
            case "MULTI" or "WATCH" when _transaction is not null:
                return Resp.Error(name == "MULTI" ? "ERR MULTI calls can not be nested" : "ERR WATCH inside MULTI is not allowed");
            case "MULTI":
                _transaction = [];
                _isAborted = false;
                return Resp.Ok;
            case "EXEC" or "DISCARD":
                return _transaction is null ? Resp.Error($"ERR {name} without MULTI") : EndTransaction(_transaction, name == "EXEC");
            case "SUBSCRIBE" or "PSUBSCRIBE" or "UNSUBSCRIBE" or "PUNSUBSCRIBE":
                return _transaction is null ? Subscribe(words) : Caveats.Differs($"does not have {name} in a transaction");
            case var _ when _transaction is not null && Command.Named(name)?.Allows(words) == false:
                _isAborted = true;
                return Command.WrongArity(name);
            case var _ when _transaction is not null:
                _transaction.Add(words);
                return new('+', "QUEUED");
            case "WATCH":
                var keys = words[1..].Select(key => new Key(Session.Database, key));
                server.Watches.AddRange(keys.Select(key => new Watch(this, key, server.Replica.StateOf(key))));
                return words.Length > 1 ? Resp.Ok : Command.WrongArity(name);
            case "UNWATCH":
                Unwatch();
                return Resp.Ok;
            case "PING" when _subscriber is not null && !Session.IsResp3:
                _subscriber.Send(words);
                return null;
            default:
                var reply = server.Run(Session, words);
                if (reply.IsNull && BlockingCommands.Has(name))
                {
                    _ = Block(words);
                    return null;
                }

                return reply;
        }
    }

    private void Unwatch() => server.Watches.RemoveAll(watch => watch.Owner == this);

    private Resp EndTransaction(List<string[]> commands, bool runs)
    {
        // A key that has expired has changed without a command.
        var isModified = server.Watches.Exists(
            watch => watch.Owner == this && (watch.IsModified || server.Replica.StateOf(watch.Key) != watch.State));
        _transaction = null;
        Unwatch();
        return !runs ? Resp.Ok
            : _isAborted ? Resp.Error("EXECABORT Transaction discarded because of previous errors.")
            : isModified ? Session.NullList
            : Resp.List(commands.Select(words => server.Run(Session, words)));
    }

    /// <summary>Subscriptions have their own session, because its output also comes while other clients run commands.</summary>
    private Resp? Subscribe(string[] words)
    {
        if (Array.Exists(words, channel => channel.StartsWith("__key", StringComparison.Ordinal)))
        {
            Caveats.Differs("sends no keyspace notifications");
        }

        if (_subscriber is null)
        {
            var subscriber = new Session(server.Store, Push);
            subscriber.Send("HELLO", Session.IsResp3 ? "3" : "2");
            _subscriber = subscriber;
        }

        _subscriber.Send(words);
        return null;
    }

    /// <summary>In RESP3, Garnet confirms a subscription with an array, and Redis with a push.</summary>
    private void Push(string text)
    {
        if (_subscriber is null)
        {
            return; // the answer to HELLO
        }

        ReadOnlySpan<char> rest = _partialPush + text;
        while (Resp.Read(ref rest) is { } message)
        {
            Send($"{(Session.IsResp3 && message.Kind == '*' ? message with { Kind = '>' } : message)}");
        }

        _partialPush = rest.ToString();
    }

    private async Task Block(string[] words)
    {
        _blockedIn = words;
        server.Blocked.Add(this);
        var seconds = BlockingCommands.SecondsOf(words);
        await Task.Delay(seconds == 0 ? Timeout.Infinite : (int)Math.Clamp(seconds * 1000, 1, int.MaxValue));
        lock (server.Gate)
        {
            if (_blockedIn == words)
            {
                _blockedIn = null;
                server.Blocked.Remove(this);
                Send($"{Session.NullList}");
                RunInput();
            }
        }
    }

    private bool TryUnblock()
    {
        var reply = server.Run(Session, _blockedIn!);
        if (reply.IsNull || reply.IsError)
        {
            return false;
        }

        _blockedIn = null;
        Send($"{reply}");
        return true;
    }
}
