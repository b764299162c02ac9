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

/// <summary>Keeps the Kestrel of a real process on loopback, and gives it a certificate where it would need the developer's.</summary>
/// <param name="firstPort">For the first listener. The others get free ones.</param>
internal sealed class WebListeners(int firstPort)
{
    private readonly ConcurrentBag<int> _ports = [];
    private int _count;

    /// <summary>Whether the first listener of a host that has started speaks TLS.</summary>
    public static bool IsSecure(IServiceProvider services) =>
        services.GetService<IServer>()?.Features.Get<IServerAddressesFeature>()?.Addresses.FirstOrDefault()
            ?.StartsWith("https:", StringComparison.Ordinal) == true;

    public bool Has(int port) => _ports.Contains(port);

    /// <param name="collection">The host's <see cref="IServiceCollection"/>.</param>
    public void Configure(object collection)
    {
        var services = (IServiceCollection)collection;
        services.PostConfigure<SocketTransportOptions>(KeepOnLoopback);

        // Before the program's own, because UseHttps() wants the certificate at once.
        var certificate = new ConfigureOptions<KestrelServerOptions>(OfferCertificate);
        services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<KestrelServerOptions>>(certificate));
    }

    /// <summary>The public way, <c>ConfigureHttpsDefaults</c>, holds only until the program calls it too.</summary>
    private static void OfferCertificate(KestrelServerOptions kestrel)
    {
        Set(DotNetInternals.KestrelCertificate, NewCertificate());
        Set(DotNetInternals.KestrelHasCertificate, true);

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

    private static X509Certificate2 NewCertificate()
    {
        using var key = ECDsa.Create(ECCurve.NamedCurves.nistP256);
        var request = new CertificateRequest("CN=localhost", key, HashAlgorithmName.SHA256);
        var names = new SubjectAlternativeNameBuilder();
        names.AddDnsName("localhost");
        names.AddIpAddress(IPAddress.Loopback);
        request.CertificateExtensions.Add(names.Build());
        var certificate = request.CreateSelfSigned(DateTimeOffset.UtcNow.AddDays(-1), DateTimeOffset.UtcNow.AddYears(1));

        // Windows does not serve with a key that is only in memory.
        return OperatingSystem.IsWindows() ? X509CertificateLoader.LoadPkcs12(certificate.Export(X509ContentType.Pfx), null) : certificate;
    }

    /// <summary>Kestrel has many ways to be told an address, and all of them end in this one call.</summary>
    private void KeepOnLoopback(SocketTransportOptions options)
    {
        var bind = options.CreateBoundListenSocket;
        options.CreateBoundListenSocket = wanted =>
        {
            if (wanted is not IPEndPoint { Port: var port })
            {
                return bind(wanted);
            }

            var number = Interlocked.Increment(ref _count);
            var socket = bind(new IPEndPoint(IPAddress.Loopback, number == 1 ? firstPort : 0));
            _ports.Add(((IPEndPoint)socket.LocalEndPoint!).Port);
            var was = port == firstPort ? "" : $"{wanted}";
            SettingOverrides.Say(number == 1 ? "HTTP" : $"HTTP listener {number}", $"{socket.LocalEndPoint}", was);
            return socket;
        };
    }
}
