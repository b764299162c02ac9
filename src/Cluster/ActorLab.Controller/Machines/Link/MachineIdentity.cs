using System.Net;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>A machine's name and certificate. Peers remember the fingerprint, so no authority or date matters.</summary>
public static partial class MachineIdentity
{
    public const string FileName = "machine.pfx";

    /// <summary>The name of the machine that runs <c>lab up</c>.</summary>
    public const string ConsoleName = "console";

    private const int MaxName = 32;

    public static string HostName => new([.. Dns.GetHostName().ToLowerInvariant().TakeWhile(c => char.IsAsciiLetterOrDigit(c) || c == '-').Take(MaxName)]);

    /// <summary>The certificate in a data folder, made on first use.</summary>
    /// <exception cref="BadInput">It cannot be written or read.</exception>
    public static X509Certificate2 In(string folder)
    {
        var path = Path.Combine(folder, FileName);
        try
        {
            if (!File.Exists(path))
            {
                LabCertificate.Create(path);
            }

            return X509CertificateLoader.LoadPkcs12FromFile(path, password: null);
        }
        catch (Exception e) when (e is CryptographicException or IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"This machine's certificate {path} cannot be used ({e.Message}): restore it, or name another folder with --data.");
        }
    }

    public static string FingerprintOf(X509Certificate certificate) => certificate.GetCertHashString(HashAlgorithmName.SHA256);

    /// <exception cref="BadInput">No machine can have this name.</exception>
    public static string CheckedName(string name) => name.Length <= MaxName && Name().IsMatch(name)
        ? name
        : throw new BadInput($"\"{SafeText.Shorten(name, 60)}\" cannot name a machine: give --name up to {MaxName} lowercase letters, digits and hyphens.");

    [GeneratedRegex(@"^[a-z0-9][a-z0-9-]*\z")]
    private static partial Regex Name();
}
