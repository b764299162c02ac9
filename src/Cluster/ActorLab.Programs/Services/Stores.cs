using System.Text.Json.Nodes;

namespace ActorLab.Programs;

/// <summary><c>lin-kv</c>.</summary>
internal sealed class LinearizableStore : Service
{
    private KeyValues _store = KeyValues.Empty;

    public override JsonObject Answer(string caller, string type, JsonObject request)
    {
        (_store, var answer) = _store.Apply(type, request);
        return answer;
    }
}

/// <summary>
/// <c>seq-kv</c>. A request that changes nothing is answered from any version that is no older than the last one its caller saw, so all
/// callers see one order of changes, each at its own pace. A caller gets a fresh read by first writing something new.
/// </summary>
internal sealed class SequentialStore(Random dice) : Service
{
    private const int KeptVersions = 32;

    private readonly KeyValues[] _versions = [.. Enumerable.Repeat(KeyValues.Empty, KeptVersions)];
    private readonly Dictionary<string, long> _seen = [];
    private long _newest;

    public override JsonObject Answer(string caller, string type, JsonObject request)
    {
        var version = dice.NextInt64(Math.Max(_seen.GetValueOrDefault(caller), _newest - KeptVersions + 1), _newest + 1);
        var (after, answer) = _versions[version % KeptVersions].Apply(type, request);
        if (after != _versions[version % KeptVersions])
        {
            (after, answer) = _versions[_newest % KeptVersions].Apply(type, request);
            version = ++_newest;
            _versions[version % KeptVersions] = after;
        }

        _seen[caller] = version;
        return answer;
    }
}

/// <summary>
/// <c>lww-kv</c>. Each request goes to a random one of two replicas. Now and then they exchange what they have, and of two writes to one
/// key the later wins.
/// </summary>
internal sealed class LastWriteWinsStore(Random dice) : Service
{
    /// <summary>One request in so many is followed by an exchange.</summary>
    private const int ExchangeEvery = 8;

    private readonly KeyValues[] _replicas = [KeyValues.Empty, KeyValues.Empty];

    /// <summary>All writes, in their order.</summary>
    private KeyValues _merged = KeyValues.Empty;

    public override JsonObject Answer(string caller, string type, JsonObject request)
    {
        var replica = dice.Next(_replicas.Length);
        (_replicas[replica], var answer) = _replicas[replica].Apply(type, request, mayCreate: false);
        if ($"{answer["type"]}" is "write_ok" or "cas_ok")
        {
            var value = request[type == "cas" ? "to" : "value"];
            _merged = _merged.Apply("write", new JsonObject { ["key"] = request["key"]?.DeepClone(), ["value"] = value?.DeepClone() })
                .After;
        }

        if (dice.Next(ExchangeEvery) == 0)
        {
            Array.Fill(_replicas, _merged);
        }

        return answer;
    }
}
