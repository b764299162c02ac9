using System.Security.Cryptography;
using Org.BouncyCastle.Crypto.Digests;

namespace ActorLab.BrowserCluster;

/// <summary>Akka.Cluster names the entries of its vector clocks with MD5, which .NET lacks in a browser.</summary>
internal sealed class ManagedMd5 : MD5
{
    private readonly MD5Digest _digest = new();

    public override void Initialize() => _digest.Reset();

    protected override void HashCore(byte[] array, int ibStart, int cbSize) => _digest.BlockUpdate(array, ibStart, cbSize);

    protected override byte[] HashFinal()
    {
        var hash = new byte[HashSizeInBytes];
        _digest.DoFinal(hash, 0);
        return hash;
    }
}
