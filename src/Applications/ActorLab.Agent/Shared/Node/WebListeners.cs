using System.Collections.Concurrent;
using System.Net;
using System.Reflection;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorLab.Seeded;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorLab.Agent;

/// <summary>Sees where a program's Kestrel listens, and gives it a certificate where it would need the developer's.</summary>
/// <param name="firstPort">
/// Moves the first listener to this port on loopback, and the others to free ones. With 0 they stay, as on a host of their own.
/// </param>
public sealed class WebListeners(int firstPort)
{
    private readonly ConcurrentBag<int> _ports = [];
    private int _count;

    /// <summary>Where this process reaches its first listener; null if it has none yet.</summary>
    public IPEndPoint? First { get; private set; }

    /// <summary>Whether the first listener of a host that has started speaks TLS.</summary>
    public static bool IsSecure(IServiceProvider services) =>
        services.GetService<IServer>()?.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault()
            ?.StartsWith("https:", StringComparison.Ordinal) == true;

    public bool Has(int port) => _ports.Contains(port);

    /// <param name="collection">The host's <see cref="IServiceCollection"/>.</param>
    public void Configure(object collection)
    {
        var services = (IServiceCollection)collection;
        services.PostConfigure<SocketTransportOptions>(Watch);

        // Before the program's own, because UseHttps() wants the certificate at once.
        var certificate = new ConfigureOptions<KestrelServerOptions>(OfferCertificate);
        services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<KestrelServerOptions>>(certificate));
    }

    /// <summary>The public way, <c>ConfigureHttpsDefaults</c>, holds only until the program calls it too.</summary>
    private static void OfferCertificate(KestrelServerOptions kestrel)
    {
        Set(DotNetInternals.KestrelHasCertificate, true);
        try
        {
            Set(DotNetInternals.KestrelCertificate, NewCertificate());
        }
        catch (CryptographicException)
        {
            // Wine cannot make the key. Plain HTTP needs none, and for HTTPS Kestrel reports the missing certificate.
        }

        void Set(string name, object value)
        {
            var property = typeof(KestrelServerOptions).GetProperty(name, BindingFlags.Instance | BindingFlags.NonPublic);
            if (property is null)
            {
                AgentEvent.Refuse($"Its ASP.NET Core lacks KestrelServerOptions.{name}, which the lab relies on: use a newer ActorLab.");
            }

            property.SetValue(kestrel, value);
        }
    }

    public static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest(SimulatedNetwork.TrustedSubject, key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(1));

        // Windows does not serve with a key that is only in memory.
        return OperatingSystem.IsWindows() ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pfx), null) : certificate;
    }

    /// <summary>Kestrel has many ways to be told an address, and all of them end in this one call.</summary>
    private void Watch(SocketTransportOptions options)
    {
        var bind = options.CreateBoundListenSocket;
        options.CreateBoundListenSocket = wanted =>
        {
            if (wanted is not IPEndPoint { Port: var port, Address: var address })
            {
                return bind(wanted);
            }

            if (firstPort == 0)
            {
                // The address of a real machine is not one of this host's.
                var own =
                    bind(IPAddress.IsLoopback(address) || address.Equals(IPAddress.IPv6Any) ? wanted : new IPEndPoint(IPAddress.Any, port));
                First ??= new(address.Equals(IPAddress.IPv6Loopback) ? address : IPAddress.Loopback, ((IPEndPoint)own.LocalEndPoint!).Port);
                return own;
            }

            var number = Interlocked.Increment(ref _count);
            var socket = bind(new IPEndPoint(IPAddress.Loopback, number == 1 ? firstPort : 0));
            First ??= (IPEndPoint)socket.LocalEndPoint!;
            _ports.Add(((IPEndPoint)socket.LocalEndPoint!).Port);
            var was = port == firstPort ? "" : $"{wanted}";
            SettingOverrides.Say(number == 1 ? "HTTP" : $"HTTP listener {number}", $"{socket.LocalEndPoint}", was);
            return socket;
        };
    }
}
