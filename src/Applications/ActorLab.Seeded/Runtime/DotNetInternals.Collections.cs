namespace ActorLab.Seeded;

// The tree in which ImmutableHashSet and ImmutableDictionary keep their buckets, sorted by hash code.
public static partial class DotNetInternals
{
    private const string Immutable = "System.Collections.Immutable", HashTree = $"{Immutable}.SortedInt32KeyNode`1";

    [MemberOf($"{HashTree}+Enumerator", Immutable)]
    public const string WalkHashTree = ".ctor(SortedInt32KeyNode`1)";

    [MemberOf(HashTree, Immutable)]
    public const string HashOfNode = "_key";

    [MemberOf(HashTree, Immutable)]
    public const string BucketOfNode = "_value";

    [MemberOf(HashTree, Immutable)]
    public const string LeftNode = "_left";

    [MemberOf(HashTree, Immutable)]
    public const string RightNode = "_right";

    [MemberOf($"{Immutable}.ImmutableHashSet`1+HashBucket", Immutable)]
    public const string FirstItemOfBucket = "_firstValue";

    [MemberOf($"{Immutable}.ImmutableDictionary`2+HashBucket", Immutable)]
    public const string FirstPairOfBucket = "_firstValue ";
}
