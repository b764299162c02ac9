using System.Runtime.InteropServices;
using System.Security.Cryptography;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What one node can do with cryptography: sign in its own name, and verify everybody's signatures.</summary>
/// <param name="own">Its key.</param>
/// <param name="keys">Everybody's public keys.</param>
/// <param name="isReal">
/// Ed25519, HMAC and SHA-256. Otherwise short checksums stand in for them: these expose the same lies, as long as no traitor computes
/// another's.
/// </param>
public sealed class PbftKeys(Signer own, PublicKeys keys, bool isReal)
{
    /// <summary>The digest of the null request, which is an empty batch.</summary>
    public const string NullDigest = "null";

    private readonly BundleSigner _bundles = new(own, keys);

    public NodeId Node => own.Node;

    public static Map<NodeId, PbftKeys> For(Set<NodeId> nodes, bool isReal)
    {
        var ring = new KeyRing(nodes, PbftScenario.Name);
        return nodes.ToMap(node => node, node => new PbftKeys(ring.SignerOf(node), ring.Public, isReal));
    }

    public static string HashOf(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    /// <summary>Section 5.2: a reply has to convince only its client, so it gets a MAC in place of a signature.</summary>
    public T Sign<T>(T message)
        where T : Signed
    {
        var named = (Signed)message with { From = Node };
        var text = SignedPart(named);
        var signature = !isReal ? Checksum(text) : named is Reply reply ? own.MacWith(reply.Client, text) ?? "" : own.Sign(text);
        return (T)(named with { Signature = signature });
    }

    /// <summary>Only its client and its sender can verify a reply.</summary>
    public bool Verifies(Signed message) => message switch
    {
        _ when !isReal => message.Signature == Checksum(SignedPart(message)),
        Reply reply => own.MacWith(reply.Client == Node ? reply.From : reply.Client, SignedPart(reply)) is { } mac
            && (reply.Client == Node || reply.From == Node) && CryptographicOperations.FixedTimeEquals(
                MemoryMarshal.AsBytes(mac.AsSpan()), MemoryMarshal.AsBytes(reply.Signature.AsSpan())),
        Request => _bundles.IsGood(message.From, SignedPart(message), message.Signature),
        _ => keys.IsGood(message.From, SignedPart(message), message.Signature),
    };

    public string DigestOf<T>(Seq<T> items) => items.IsEmpty ? NullDigest : isReal ? HashOf(Canonical.Bytes(items)) : Checksum(items);

    /// <summary>With one signature for all, which each request still proves alone.</summary>
    internal Seq<Request> SignTogether(Seq<Request> requests)
    {
        if (!isReal)
        {
            return [.. requests.Select(Sign)];
        }

        var named = requests.Select(request => request with { From = Node, Signature = "" }).ToList();
        return [.. named.Zip(_bundles.Sign(named), (request, signature) => request with { Signature = signature })];
    }

    private static Signed SignedPart(Signed message) =>
        message is PrePrepare prePrepare ? prePrepare with { Signature = "", Batch = [] } : message with { Signature = "" };

    private static string Checksum(object value) => $"{(ulong)Canonical.Fingerprint(value) >> 24:x10}";
}
