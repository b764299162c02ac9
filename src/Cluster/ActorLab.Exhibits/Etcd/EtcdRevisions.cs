using ActorLab.Algorithms.KeyValue;

namespace ActorLab.Exhibits.Etcd;

/// <summary>
/// An empty store of etcd is at revision 1, one of the lab at 0. The numbers are translated here, in both directions, so that logs and
/// snapshots keep theirs.
/// </summary>
internal static class EtcdRevisions
{
    /// <param name="revision">Of the store, or of a key that is there.</param>
    public static long FromStore(long revision) => revision + 1;

    /// <summary>
    /// Compares the revision of a key, which is 0 in both countings where there is no such key, and from 2 on in etcd's else.
    /// </summary>
    public static KvCompare Compare(KvRange range, KvAspect aspect, KvRelation relation, long revision) => revision switch
    {
        <= 0 => new KvCompare(range, aspect, relation, "", revision),
        1 => relation switch // between a missing key and all others: no number of the store is
        {
            KvRelation.Less => new KvCompare(range, aspect, KvRelation.Equal, "", 0),
            KvRelation.Greater => new KvCompare(range, aspect, KvRelation.Greater, "", 0),
            _ => Always(range, relation == KvRelation.NotEqual),
        },
        _ => new KvCompare(range, aspect, relation, "", revision - 1),
    };

    /// <summary>A comparison that holds for any keys, or for none.</summary>
    public static KvCompare Always(KvRange range, bool holds) =>
        new(range, KvAspect.Writes, holds ? KvRelation.Greater : KvRelation.Less, "", holds ? -1 : 0);
}
