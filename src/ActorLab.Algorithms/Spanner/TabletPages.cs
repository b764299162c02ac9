using ActorLab.Algorithms.KeyValue;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Spanner;

/// <summary>
/// A tablet as values of the key-value store that Raft replicates: a page of versions for each first letter, and a head with the rest.
/// A page of format 1 is base64 alone. A change to a record in it needs a new format, whose pages begin with its number and a colon.
/// </summary>
internal static class TabletPages
{
    private const string Head = "head";

    static TabletPages() => PackedTypes.Prepare(typeof(Tablet), typeof(Page));

    /// <summary>Rewrites the head and the pages that differ, as one entry of the log.</summary>
    public static KvCommand Change(Tablet earlier, Tablet later)
    {
        var (old, now) = (earlier.Range.Versions, later.Range.Versions);
        var changed = now.Where(key => old.Find(key.Key) != key.Value).Select(key => key.Key)
            .Concat(old.Keys.Where(key => !now.ContainsKey(key)));
        var pages = from letter in changed.Select(key => key[..1]).ToSet()
                    select Put(letter, new Page(now.Where(key => key.Key[0] == letter[0]).ToMap(key => key.Key, key => key.Value)));
        return new KvCommand.Transact([], [Put(Head, later with { Range = later.Range with { Versions = default } }), .. pages], []);
    }

    /// <summary>The tablet without its versions; null if none has been stored.</summary>
    public static Tablet? HeadIn(KvState store) => store.Values.Find(Head) is { } text ? Read<Tablet>(text) : null;

    /// <summary>Adds the versions of at least these keys to a head.</summary>
    public static Tablet WithVersions(Tablet head, KvState store, KeySpan keys)
    {
        var versions = store.Values.Where(page => page.Key != Head && page.Key[0] >= keys.From[0] && page.Key[0] <= keys.To[0])
            .SelectMany(page => Read<Page>(page.Value).Versions);
        return head with { Range = head.Range with { Versions = versions.ToMap(key => key.Key, key => key.Value) } };
    }

    private static KvStep Put<T>(string name, T value) =>
        new KvStep.Put(name, Convert.ToBase64String(MemoryPackSerializer.Serialize(value)), Previous: false);

    private static T Read<T>(string text)
    {
        if (text.IndexOf(':') is >= 0 and var colon)
        {
            throw new InvalidOperationException(
                $"A tablet is stored in format {text[..colon]}, and this version reads format 1: open it with a newer ActorLab.");
        }

        return MemoryPackSerializer.Deserialize<T>(Convert.FromBase64String(text))!;
    }

    private sealed record Page(Map<string, Seq<KeyVersion>> Versions);
}
