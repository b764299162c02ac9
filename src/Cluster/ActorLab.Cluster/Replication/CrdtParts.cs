using System.Collections.Immutable;
using System.Reflection;
using ActorLab.Cluster.Inspection;
using Akka.DistributedData;

namespace ActorLab.Cluster.Crdt;

/// <summary>
/// What Akka's sets and maps hold and do not show. Public methods tell what a set contains, but not which additions are in force:
/// two sets of equal elements may go on differently.
/// </summary>
public static class CrdtParts
{
    private static readonly MemberInfo SetDots = AkkaInternals.SetDots.In<ORSet<string>>();
    private static readonly MemberInfo SetVersion = AkkaInternals.SetVersion.In<ORSet<string>>();
    private static readonly MemberInfo LwwMapKeys = AkkaInternals.MapKeys.In<ORDictionary<string, LWWRegister<string>>>();
    private static readonly MemberInfo LwwMapEntries = AkkaInternals.LwwMapEntries.In<LWWDictionary<string, string>>();
    private static readonly MemberInfo MultiMapKeys = AkkaInternals.MapKeys.In<ORDictionary<string, ORSet<string>>>();
    private static readonly MemberInfo MultiMapEntries = AkkaInternals.MultiMapEntries.In<ORMultiValueDictionary<string, string>>();
    private static readonly MemberInfo NewMultiMap = AkkaInternals.NewMultiMap.In<ORMultiValueDictionary<string, string>>();

    public static ImmutableDictionary<string, VersionVector> Dots(ORSet<string> set) =>
        Read<ImmutableDictionary<string, VersionVector>>(SetDots, set);

    public static VersionVector Seen(ORSet<string> set) => Read<VersionVector>(SetVersion, set);

    public static ORSet<string> Keys(ORDictionary<string, ORSet<string>> map) => Read<ORSet<string>>(MultiMapKeys, map);

    public static ORSet<string> Keys(ORDictionary<string, LWWRegister<string>> map) => Read<ORSet<string>>(LwwMapKeys, map);

    public static ORDictionary<string, ORSet<string>> Underlying(ORMultiValueDictionary<string, string> map) =>
        Read<ORDictionary<string, ORSet<string>>>(MultiMapEntries, map);

    public static ORDictionary<string, LWWRegister<string>> Underlying(LWWDictionary<string, string> map) =>
        Read<ORDictionary<string, LWWRegister<string>>>(LwwMapEntries, map);

    public static ORMultiValueDictionary<string, string> MultiMap(ORDictionary<string, ORSet<string>> underlying)
    {
        const bool withValueDeltas = true;
        return (ORMultiValueDictionary<string, string>)((ConstructorInfo)NewMultiMap).Invoke([underlying, withValueDeltas]);
    }

    private static T Read<T>(MemberInfo field, object owner) => (T)((FieldInfo)field).GetValue(owner)!;
}
