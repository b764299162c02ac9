using System.Security.Cryptography;
using ActorLab.Core;

namespace ActorLab.Algorithms.Signatures;

/// <summary>
/// Signs many messages for the price of one, by signing the root of a hash tree over them. Each message gets that signature followed by
/// its path to the root, so it can still be passed on and verified alone. A bundle of one has an ordinary signature.
/// </summary>
internal sealed class BundleSigner(Signer own, PublicKeys keys)
{
    public const int MaxMessages = 1 << MaxDepth;

    private const int MaxDepth = 7;
    private const int MaxRemembered = 64;

    /// <summary>In base64. A step of a path is the side of the sibling, and its hash.</summary>
    private const int SignatureChars = 88, StepChars = 44, StepBytes = 1 + SHA256.HashSizeInBytes;

    private const byte OnTheLeft = 0, OnTheRight = 1;

    /// <summary>As in RFC 6962, section 2.1, a first byte keeps an inner node from passing for a message.</summary>
    private const byte Leaf = 0, Inner = 1;

    // The messages of a bundle share one verification and most inner nodes. Both are pure functions, so no role can notice the caches.
    private readonly Verified?[] _remembered = new Verified?[MaxRemembered];
    private readonly InnerNode?[] _innerNodes = new InnerNode?[MaxRemembered];

    /// <summary>The signature of each message, in their order.</summary>
    public Seq<string> Sign(IReadOnlyList<object> messages)
    {
        Invariant.Require(messages.Count is > 0 and <= MaxMessages, "a bundle is neither empty nor deeper than verifiers accept");
        if (messages is [var only])
        {
            return [own.Sign(only)];
        }

        var paths = new string[messages.Count];
        var root = HashOf(messages.Select(LeafOf).ToArray(), paths);
        var signature = own.Sign(new Root(Convert.ToBase64String(root)));
        return [.. paths.Select(path => signature + path)];
    }

    /// <summary>Whether a node signed a message, alone or in a bundle.</summary>
    public bool IsGood(NodeId node, object message, string? signature)
    {
        if (signature is not { Length: > SignatureChars })
        {
            return IsSignature(node, message, signature);
        }

        Span<byte> path = stackalloc byte[MaxDepth * StepBytes];
        if (signature.Length > SignatureChars + (MaxDepth * StepChars)
            || !Convert.TryFromBase64Chars(signature.AsSpan(SignatureChars), path, out var length) || length % StepBytes != 0)
        {
            return false;
        }

        var hash = LeafOf(message);
        for (path = path[..length]; !path.IsEmpty; path = path[StepBytes..])
        {
            hash = path[0] == OnTheLeft ? InnerOf(path[1..StepBytes], hash) : InnerOf(hash, path[1..StepBytes]);
        }

        var claim = new Verified(node, new Root(Convert.ToBase64String(hash)), signature[..SignatureChars]);
        ref var slot = ref _remembered[hash[0] % MaxRemembered];
        if (slot != claim && !IsSignature(node, claim.Root, claim.Signature))
        {
            return false;
        }

        slot = claim;
        return true;
    }

    /// <summary>Signing is deterministic, and cheaper than verifying: the signer mostly still remembers its own.</summary>
    private bool IsSignature(NodeId node, object message, string? signature) =>
        (node == own.Node && signature == own.Sign(message)) || keys.IsGood(node, message, signature);

    /// <summary>The root over these leaves. Each level adds a step to the paths below it.</summary>
    private byte[] HashOf(ReadOnlySpan<byte[]> leaves, Span<string> paths)
    {
        if (leaves.Length == 1)
        {
            return leaves[0];
        }

        var half = leaves.Length / 2;
        var (left, right) = (HashOf(leaves[..half], paths[..half]), HashOf(leaves[half..], paths[half..]));
        var (ofLeft, ofRight) = (Convert.ToBase64String([OnTheRight, .. right]), Convert.ToBase64String([OnTheLeft, .. left]));
        for (var i = 0; i < paths.Length; i++)
        {
            paths[i] += i < half ? ofLeft : ofRight;
        }

        return InnerOf(left, right);
    }

    private static byte[] LeafOf(object message) => SHA256.HashData([Leaf, .. Canonical.Bytes(message)]);

    private byte[] InnerOf(ReadOnlySpan<byte> left, ReadOnlySpan<byte> right)
    {
        ref var slot = ref _innerNodes[left[0] % MaxRemembered];
        return slot is { } known && left.SequenceEqual(known.Left) && right.SequenceEqual(known.Right)
            ? known.Hash
            : (slot = new InnerNode([.. left], [.. right], SHA256.HashData([Inner, .. left, .. right]))).Hash;
    }

    /// <summary>What is signed. The canonical form begins with the name of the type, so no message can pass for it.</summary>
    private sealed record Root(string Hash);

    private sealed record InnerNode(byte[] Left, byte[] Right, byte[] Hash);

    private sealed record Verified(NodeId Node, Root Root, string Signature);
}
