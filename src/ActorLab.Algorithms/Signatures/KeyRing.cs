using System.Security.Cryptography;
using System.Text;
using ActorLab.Core;
using Org.BouncyCastle.Crypto.Parameters;
using Org.BouncyCastle.Crypto.Signers;

namespace ActorLab.Algorithms.Signatures;

/// <summary>
/// The keys of all nodes of a scenario, for who gives them their roles. Signatures are Ed25519 (RFC 8032), in which a signature is a
/// function of key and text, so that a role that signs stays pure. For the lab a key is derived from the node's name and
/// the scenario's: whoever reads this can forge. Within the lab nobody does, for a role, loyal or not, is handed its own <see cref="Signer"/>
/// and <see cref="PublicKeys"/>.
/// </summary>
public sealed class KeyRing
{
    private readonly Map<NodeId, Signer> _signers;

    public KeyRing(IReadOnlyCollection<NodeId> nodes, string scenario)
    {
        // Recordings of generals have signatures by these keys.
        _signers = nodes.ToMap(node => node, node => new Signer(
            node, new Ed25519PrivateKeyParameters(Secret($"the key of general {node} in {scenario}"), 0),
            nodes.ToMap(peer => peer, peer => Secret($"the key of {string.Join(" and ", Set.Of(node, peer))} in {scenario}"))));
        Public = new PublicKeys(nodes.ToMap(node => node, node => _signers[node].Public));
    }

    public PublicKeys Public { get; }

    public Signer SignerOf(NodeId node) => _signers[node];

    private static byte[] Secret(string name) => SHA256.HashData(Encoding.UTF8.GetBytes(name));
}

/// <summary>What everybody may know of everybody's keys: enough to verify a signature, and not to make one.</summary>
public sealed class PublicKeys
{
    private readonly Map<NodeId, Ed25519PublicKeyParameters> _keys;

    internal PublicKeys(Map<NodeId, Ed25519PublicKeyParameters> keys) => _keys = keys;

    /// <summary>Whether a node signed a message, or any other value that roles may keep.</summary>
    /// <param name="node">Whose signature it should be.</param>
    /// <param name="message">What should be signed.</param>
    /// <param name="signature">As <see cref="Signer.Sign(object)"/> gives it; anything else is no good signature.</param>
    public bool IsGood(NodeId node, object message, string? signature) => IsGood(node, Canonical.Bytes(message), signature);

    /// <summary>Whether a node signed these bytes.</summary>
    public bool IsGood(NodeId node, byte[] text, string? signature)
    {
        var bytes = new byte[Ed25519PrivateKeyParameters.SignatureSize];
        if (signature is null || !_keys.TryGetValue(node, out var key)
            || !Convert.TryFromBase64String(signature, bytes, out var length) || length != bytes.Length)
        {
            return false;
        }

        var verifier = new Ed25519Signer();
        verifier.Init(forSigning: false, key);
        verifier.BlockUpdate(text, 0, text.Length);
        return verifier.VerifySignature(bytes);
    }
}

/// <summary>The hand of one node.</summary>
public sealed class Signer
{
    private const int MaxRemembered = 64;

    private readonly Ed25519PrivateKeyParameters _key;
    private readonly Map<NodeId, byte[]> _shared;

    // Hosts repeat turns, and the runs of a batch sign the same few texts. Signing is a pure function, so no role can notice a cache.
    private readonly Signed?[] _remembered = new Signed?[MaxRemembered];

    internal Signer(NodeId node, Ed25519PrivateKeyParameters key, Map<NodeId, byte[]> shared) =>
        (Node, _key, _shared) = (node, key, shared);

    public NodeId Node { get; }

    internal Ed25519PublicKeyParameters Public => _key.GeneratePublicKey();

    /// <summary>
    /// The signature of a message, in base64. Its canonical form is what is signed: equal messages have the same, wherever they are made. A message
    /// that carries its signature signs itself without it.
    /// </summary>
    public string Sign(object message) => Sign(Canonical.Bytes(message));

    /// <summary>The signature of these bytes, in base64.</summary>
    public string Sign(byte[] text)
    {
        var digest = SHA256.HashData(text);
        ref var slot = ref _remembered[digest[0] % MaxRemembered];
        var signed = slot is { } known && known.Digest.SequenceEqual(digest) ? known : slot = new Signed(digest, Compute(text));
        return signed.Signature;
    }

    /// <summary>
    /// The HMAC-SHA-256 of a message under the key that only this node and the peer have; null for a stranger. It is far cheaper than a
    /// signature, but convinces nobody else. Both directions share the key, so the message must name its sender.
    /// </summary>
    internal string? MacWith(NodeId peer, object message) =>
        _shared.Find(peer) is { } key ? Convert.ToBase64String(HMACSHA256.HashData(key, Canonical.Bytes(message))) : null;

    private string Compute(byte[] text)
    {
        var signer = new Ed25519Signer();
        signer.Init(forSigning: true, _key);
        signer.BlockUpdate(text, 0, text.Length);
        return Convert.ToBase64String(signer.GenerateSignature());
    }

    private sealed record Signed(byte[] Digest, string Signature);
}
