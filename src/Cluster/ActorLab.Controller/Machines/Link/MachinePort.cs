using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography.X509Certificates;
using ActorLab.Console;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;
using Microsoft.AspNetCore.Server.Kestrel.Https;
using Microsoft.AspNetCore.Server.Kestrel.Transport.Sockets;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Controller;

/// <summary>A machine's port on the network, and its calls to the ports of others. Both ends always show a certificate.</summary>
public sealed class MachinePort(IPEndPoint at, X509Certificate2 certificate) : IAsyncDisposable
{
    private const int MaxConnections = 2_048;

    private readonly Socket _socket = MachineNetwork.Listen(at);
    private readonly SslStreamCertificateContext _identity = SslStreamCertificateContext.Create(certificate, null, offline: true);
    private WebApplication? _application;

    public IPEndPoint EndPoint => field ??= (IPEndPoint)_socket.LocalEndPoint!;

    public string Fingerprint { get; } = MachineIdentity.FingerprintOf(certificate);

    /// <summary>Only fingerprints count, so a peer's certificate must not make this machine fetch anything.</summary>
    private static X509ChainPolicy Offline => new()
    {
        DisableCertificateDownloads = true,
        RevocationMode = X509RevocationMode.NoCheck,
        TrustMode = X509ChainTrustMode.CustomRootTrust,
    };

    /// <summary>Answers callers whose fingerprint is trusted. Others fail the handshake.</summary>
    public async Task Serve(Func<string, bool> trusts, long maxRequestBytes, Action<WebApplication> map)
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel =>
        {
            kestrel.AddServerHeader = false;
            kestrel.Limits.MaxRequestBodySize = maxRequestBytes;
            kestrel.Limits.MaxConcurrentConnections = kestrel.Limits.MaxConcurrentUpgradedConnections = MaxConnections;
            kestrel.Listen(EndPoint, listen => listen.UseHttps(new TlsHandshakeCallbackOptions
            {
                OnConnection = _ => ValueTask.FromResult(new SslServerAuthenticationOptions
                {
                    ServerCertificateContext = _identity,
                    ClientCertificateRequired = true,
                    AllowTlsResume = false,
                    CertificateChainPolicy = Offline,
                    RemoteCertificateValidationCallback = Checking(trusts),
                }),
            }));
        });
        builder.Services.AddRoutingCore();
        builder.Services.Configure<SocketTransportOptions>(options => options.CreateBoundListenSocket = _ => _socket);
        builder.Services.AddSingleton<IHostLifetime, NoLifetime>();
        _application = builder.Build();

        // Machines call each other by address. A router between them may translate it, so any address will do.
        _application.Use((context, next) => IPAddress.TryParse(context.Request.Host.Host, out _)
            ? next(context)
            : LabSecurity.RefuseWith(context, (int)HttpStatusCode.Forbidden, "This Host header is a name, and machines use addresses."));
        map(_application);
        await _application.StartAsync().ConfigureAwait(false);
    }

    /// <summary>A client that talks to a peer only if its fingerprint is trusted.</summary>
    public HttpClient ClientOf(IPEndPoint peer, Func<string, bool> trusts) => new(new SocketsHttpHandler
    {
        UseProxy = false,
        UseCookies = false,
        AllowAutoRedirect = false,
        ConnectTimeout = 3 * MachineNetwork.ConnectLimit,
        ConnectCallback = (_, stopped) => MachineNetwork.Connect(at.Address, peer, stopped),
        SslOptions = { ClientCertificateContext = _identity, CertificateChainPolicy = Offline, RemoteCertificateValidationCallback = Checking(trusts) },
    })
    {
        BaseAddress = new Uri($"https://{peer}/"),
        Timeout = Timeout.InfiniteTimeSpan,
        MaxResponseContentBufferSize = JsonCalls.MaxReplyBytes,
    };

    public async ValueTask DisposeAsync()
    {
        if (_application is not null)
        {
            using var limit = new CancellationTokenSource(TimeSpan.FromMilliseconds(200));
            await _application.StopAsync(limit.Token).ConfigureAwait(false);
            await _application.DisposeAsync().ConfigureAwait(false);
        }

        _socket.Dispose();
    }

    private static RemoteCertificateValidationCallback Checking(Func<string, bool> trusts) =>
        (_, shown, _, _) => shown is not null && trusts(MachineIdentity.FingerprintOf(shown));
}
