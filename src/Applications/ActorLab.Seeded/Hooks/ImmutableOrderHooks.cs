using System.Reflection;
using System.Runtime.CompilerServices;

namespace ActorLab.Seeded;

/// <summary>
/// An <c>ImmutableHashSet</c> or <c>ImmutableDictionary</c> lists its keys in the order of their hash codes, so real processes list the
/// same strings in different orders. The tables must keep .NET's hash codes, because simulated processes share some of them. So only
/// their enumerators change: each walks a copy of the tree, sorted by the <see cref="ProcessHashes"/> of its process.
/// </summary>
public static class ImmutableOrderHooks
{
    /// <summary>By the type of a tree's nodes; null for keys whose hash codes are never randomized.</summary>
    private static readonly ConditionalWeakTable<Type, HashTree?> Trees = [];

    [Hook(DotNetInternals.WalkHashTree, IsBefore = true)]
    public static void Walk(ref byte enumerator, ref object root)
    {
        using var outside = new HookSwitch.Off();
        if (StaticFields.CurrentHashSalt != 0 && Trees.GetValue(root.GetType(), HashTree.Of) is { } tree)
        {
            root = tree.InOrderOfProcess(root);
        }
    }

    [UnsafeAccessor(UnsafeAccessorKind.Method, Name = nameof(MemberwiseClone))]
    private static extern object CopyOf(object original);

    private sealed class HashTree(Type nodeType, Type bucketType)
    {
        private readonly FieldInfo _hash = Field(nodeType, DotNetInternals.HashOfNode);
        private readonly FieldInfo _bucket = Field(nodeType, DotNetInternals.BucketOfNode);
        private readonly FieldInfo _left = Field(nodeType, DotNetInternals.LeftNode);
        private readonly FieldInfo _right = Field(nodeType, DotNetInternals.RightNode);
        private readonly FieldInfo _firstItem =
            Field(bucketType, IsOfDictionary(bucketType) ? DotNetInternals.FirstPairOfBucket : DotNetInternals.FirstItemOfBucket);

        public static HashTree? Of(Type nodeType)
        {
            var bucketType = nodeType.GenericTypeArguments[0];
            var keyType = bucketType.GenericTypeArguments[0];
            var mayBeRandomized = keyType == typeof(string) || keyType == typeof(Uri) || keyType.IsAssignableTo(typeof(ITuple));
            return mayBeRandomized ? new(nodeType, bucketType) : null;
        }

        /// <returns>The root of a tree with the same buckets, in which no node has a left child.</returns>
        public object InOrderOfProcess(object root)
        {
            var nodes = new List<object>();
            var empty = Collect(root, nodes);
            if (nodes.Count < 2 || !HasRandomizedHash(root))
            {
                return root;
            }

            var chain = empty;
            foreach (var node in nodes.OrderByDescending(node => ProcessHashes.Salt((int)_hash.GetValue(node)!)))
            {
                var copy = CopyOf(node);
                _left.SetValue(copy, empty);
                _right.SetValue(copy, chain);
                chain = copy;
            }

            return chain;
        }

        private static FieldInfo Field(Type type, string row) =>
            (FieldInfo)type.GetMemberWithSameMetadataDefinitionAs(DotNetInternals.Member(row).Require());

        private static bool IsOfDictionary(Type bucketType) => bucketType.GenericTypeArguments.Length == 2;

        /// <returns>The empty node, at which every branch ends.</returns>
        private object Collect(object node, List<object> nodes)
        {
            if (_left.GetValue(node) is not { } left)
            {
                return node;
            }

            nodes.Add(node);
            Collect(left, nodes);
            return Collect(_right.GetValue(node)!, nodes);
        }

        /// <summary>A comparer of the program's own may give every process the same hash codes, and so the same order.</summary>
        private bool HasRandomizedHash(object node)
        {
            var item = _firstItem.GetValue(_bucket.GetValue(node));
            var key = IsOfDictionary(bucketType) ? _firstItem.FieldType.GetProperty(nameof(KeyValuePair<,>.Key))!.GetValue(item) : item;
            var hash = (int)_hash.GetValue(node)!;
            return key switch
            {
                null => true,
                string text when hash == text.GetHashCode(StringComparison.OrdinalIgnoreCase) => true,
                _ => ProcessHashes.IsRandomized(key) && hash == key.GetHashCode(),
            };
        }
    }
}
