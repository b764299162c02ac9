using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorLab.Console;
using Akka.Remote.Transport.DotNetty;

namespace ActorLab.Cluster;

/// <summary>
/// What the nodes of one lab show each other when remoting speaks TLS: one certificate for all, made anew at each start of a lab.
/// A peer is let in when it shows the same one and proves that it has the key, which only this user can read. No authority signs
/// it, and no name or date in it matters.
/// </summary>
public static class LabCertificate
{
    /// <summary>Its file in a lab's data folder.</summary>
    public const string FileName = "lab.pfx";

    private static readonly TimeSpan Lifetime = TimeSpan.FromDays(3650);

    /// <summary>Makes a certificate with its key, and writes both to the file, readable by this user alone from its first byte on.</summary>
    /// <exception cref="IOException">The file cannot be written.</exception>
    /// <exception cref="UnauthorizedAccessException">The same.</exception>
    public static void Create(string path)
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=ActorLab", key, HashAlgorithmName.SHA256);
        var now = DateTimeOffset.UtcNow;
        using var certificate = request.CreateSelfSigned(now - TimeSpan.FromDays(1), now + Lifetime);
        PrivateFile.Write(path, certificate.Export(X509ContentType.Pkcs12));
    }

    /// <summary>What makes remoting show this certificate, and accept no other.</summary>
    /// <param name="path">The file; null where the node's configuration names none.</param>
    /// <exception cref="NodeRefusal">It cannot be read.</exception>
    internal static DotNettySslSetup Setup(string? path)
    {
        var own = Read(path);
        var expected = own.RawData;
        return new DotNettySslSetup(
            own, suppressValidation: false, requireMutualAuthentication: true,
            (certificate, _, _, _, _) => certificate is not null && certificate.RawData.AsSpan().SequenceEqual(expected));
    }

    private static X509Certificate2 Read(string? path)
    {
        if (path is null)
        {
            throw new NodeRefusal($"Remoting is set to use TLS ({NodeSystem.TlsKey}), but the node's configuration names no certificate.");
        }

        try
        {
            return X509CertificateLoader.LoadPkcs12FromFile(path, password: null);
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new NodeRefusal($"The lab's certificate {path} cannot be read ({e.Message}): restart the lab to create a new one.", e);
        }
    }
}
