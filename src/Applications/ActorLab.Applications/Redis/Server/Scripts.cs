using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using Garnet.common;
using Garnet.server;

namespace ActorLab.RedisServer;

/// <summary>Runs scripts in Garnet's Lua, after Prelude.lua. Their commands come back here, and are run like those of a client.</summary>
internal sealed partial class Scripts
{
    private readonly Dictionary<string, string> _garnetHashes = [];
    private readonly Server _server;
    private readonly Lazy<Session> _lua;
    private readonly Lazy<Session> _data;
    private bool _isReadOnly;

    public Scripts(Server server)
    {
        _server = server;
        _lua = new(() => new Session(server.Store));
        _data = new(() => new Session(server.Store));
        server.Store.Register.NewProcedure("LABCALL", () => new Callback(this));
    }

    public Resp Manage(string? option, string[] words)
    {
        switch (option)
        {
            case "LOAD" when words.Length == 3:
                return Load(words[2]);
            case "EXISTS":
                return Resp.List(words[2..].Select(hash => Resp.Number(_garnetHashes.ContainsKey(hash.ToLowerInvariant()) ? 1 : 0)));
            case "FLUSH":
                _garnetHashes.Clear();
                return Resp.Ok;
            default:
                return Caveats.Differs($"does not have this form of SCRIPT {option}");
        }
    }

    public Resp Evaluate(Session client, string[] words)
    {
        if (words.Length < 3)
        {
            return Command.WrongArity(words[0]);
        }

        var hash = words[0] is "EVAL" or "EVAL_RO" ? Load(words[1]) : Resp.Bulk(words[1].ToLowerInvariant());
        if (!_garnetHashes.TryGetValue(hash.Text!, out var garnetHash))
        {
            return hash.IsError ? hash : Resp.Error("NOSCRIPT No matching script. Please use EVAL.");
        }

        _isReadOnly = words[0] is "EVAL_RO" or "EVALSHA_RO";
        _data.Value.In(client.Database);
        var reply = _lua.Value.Call(["EVALSHA", garnetHash, .. words[2..]]);
        return reply.IsError ? reply : ForClient(Resp.Parse(reply.Text)!);

        Resp ForClient(Resp value) => value.IsNull ? client.Null : value with { Items = value.Items?.Select(ForClient).ToArray() };
    }

    /// <summary>Matches the operator "..", and the long brackets, comments, strings and "..." in which two dots are not that.</summary>
    [GeneratedRegex("""(--)?\[(=*)\[.*?\]\2\]|--[^\n]*|"(\\.|[^"\\])*"|'(\\.|[^'\\])*'|\.\.\.?""", RegexOptions.Singleline)]
    private static partial Regex Tokens();

    private Resp Load(string source)
    {
        Caveats.Ran("a Lua script");
        var hash = Convert.ToHexStringLower(SHA1.HashData(Encoding.Latin1.GetBytes(source)));
        if (!_garnetHashes.ContainsKey(hash))
        {
            if (source.StartsWith("#!", StringComparison.Ordinal))
            {
                return Caveats.Differs("does not have the flags of scripts");
            }

            using var prelude = new StreamReader(typeof(Scripts).Assembly.GetManifestResourceStream("Prelude.lua")!);
            var body = Tokens().Replace(source, token => token.Value == ".." ? " ..__join.. " : token.Value);

            // The script comes first, so that its lines keep their numbers.
            var loaded = _lua.Value.Call("SCRIPT", "LOAD", $"local function script(_ENV, __join, ...) {body}\nend\n{prelude.ReadToEnd()}");
            if (loaded.IsError)
            {
                return loaded.Text!.Contains("escape", StringComparison.Ordinal) || source.Contains("goto", StringComparison.Ordinal)
                    ? Caveats.Differs("its Lua 5.4 cannot compile a script that Lua 5.1 may accept")
                    : Resp.Error($"ERR Error compiling script: {loaded.Text}");
            }

            _garnetHashes[hash] = loaded.Text!;
        }

        return Resp.Bulk(hash);
    }

    private Resp Call(string[] words)
    {
        words[0] = words[0].ToUpperInvariant();
        return words[0] switch
        {
            "LAB.RANDOM" => Resp.Number(Random.Shared.Next()),
            "LAB.LACKS" => Caveats.Differs($"its Lua does not have {words[1]}"),
            "EVAL" or "EVALSHA" or "EVAL_RO" or "EVALSHA_RO" or "SCRIPT" or "MULTI" or "EXEC" or "DISCARD" or "WATCH" or "UNWATCH"
                or "SUBSCRIBE" or "PSUBSCRIBE" or "HELLO" or "AUTH" or "CLIENT" or "CONFIG" or "SAVE" or "BGSAVE" or "QUIT" =>
                Resp.Error("ERR This Redis command is not allowed from script"),
            var name when _isReadOnly && Command.Named(name)?.Writes == true =>
                Resp.Error("ERR Write commands are not allowed from read-only scripts."),
            _ => _server.Run(_data.Value, words),
        };
    }

    /// <summary>Takes a whole command as one string, and answers with the whole reply as one string.</summary>
    private sealed class Callback(Scripts scripts) : CustomProcedure
    {
        public override bool Execute<TGarnetApi>(TGarnetApi api, ref CustomProcedureInput input, ref MemoryResult<byte> output)
        {
            var offset = 0;
            var request = Resp.Parse(Encoding.Latin1.GetString(GetNextArg(ref input, ref offset).ReadOnlySpan))!;
            WriteBulkString(ref output, Encoding.Latin1.GetBytes($"{scripts.Call(request.Texts)}"));
            return true;
        }
    }
}
