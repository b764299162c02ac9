using System.Security.Cryptography;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <summary>What one node can do with cryptography: sign in its own name, and verify everybody's signatures.</summary>
/// <param name="own">Its key.</param>
/// <param name="keys">Everybody's public keys.</param>
/// <param name="isReal">
/// Ed25519 and SHA-256. Otherwise short checksums stand in for them: these expose the same lies, as long as no traitor computes another's.
/// </param>
public sealed class PbftKeys(Signer own, PublicKeys keys, bool isReal)
{
    /// <summary>The digest of the null request, which is an empty batch.</summary>
    public const string NullDigest = "null";

    public NodeId Node => own.Node;

    public static Map<NodeId, PbftKeys> For(Set<NodeId> nodes, bool isReal)
    {
        var ring = new KeyRing(nodes, PbftScenario.Name);
        return nodes.ToMap(node => node, node => new PbftKeys(ring.SignerOf(node), ring.Public, isReal));
    }

    public static string HashOf(ReadOnlySpan<byte> bytes) => Convert.ToHexStringLower(SHA256.HashData(bytes));

    public T Sign<T>(T message)
        where T : Signed
    {
        var named = (Signed)message with { From = Node };
        return (T)(named with { Signature = isReal ? own.Sign(SignedPart(named)) : Checksum(SignedPart(named)) });
    }

    public bool Verifies(Signed message) =>
        isReal ? keys.IsGood(message.From, SignedPart(message), message.Signature) : message.Signature == Checksum(SignedPart(message));

    public string DigestOf<T>(Seq<T> items) => items.IsEmpty ? NullDigest : isReal ? HashOf(Canonical.Bytes(items)) : Checksum(items);

    private static Signed SignedPart(Signed message) =>
        message is PrePrepare prePrepare ? prePrepare with { Signature = "", Batch = [] } : message with { Signature = "" };

    private static string Checksum(object value) => $"{(ulong)Canonical.Fingerprint(value) >> 24:x10}";
}
