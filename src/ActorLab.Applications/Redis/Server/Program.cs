// The private Redis of a simulated run. The lab builds this file with Garnet when an application first needs it: see RedisProgram.
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using Garnet;
using Garnet.server;
using Garnet.server.Auth;
using Garnet.server.Auth.Settings;

var port = int.Parse(args[0]);
var tlsPort = int.Parse(args[1]);
var trustedSubject = args[2];
string[] settings =
[
    "--bind", "0.0.0.0", "--port", $"{port}", "--protected-mode", "no", "--lua", "-q",
    "--memory", "64m", "--page", "1m", "--index", "256k", "--pubsub-pagesize", "1m",

    // The append-only file stands for the replica. It is up to a second behind, and the next process starts from it.
    "--aof", "--aof-commit-freq", "1000", "--aof-memory", "4m", "--aof-page-size", "2m", "--recover",
    "--checkpointdir", "/var/lib/redis", "--device-type", "RandomAccess",
];
using var server = new GarnetServer(settings, authenticationSettingsOverride: new AnyPassword());
server.Start();

// Hosted servers speak TLS on a second port.
var certificate = new Lazy<X509Certificate2>(() => new CertificateRequest(trustedSubject, ECDsa.Create(), HashAlgorithmName.SHA256)
    .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200)));
var listener = new TcpListener(IPAddress.Any, tlsPort);
listener.Start();
Console.WriteLine("ready");
while (true)
{
    _ = Relay(await listener.AcceptTcpClientAsync());
}

async Task Relay(TcpClient client)
{
    using var secure = new SslStream(client.GetStream());
    using var plain = new TcpClient();
    await secure.AuthenticateAsServerAsync(certificate.Value);
    await plain.ConnectAsync(IPAddress.Loopback, port);
    await Task.WhenAny(secure.CopyToAsync(plain.GetStream()), plain.GetStream().CopyToAsync(secure));
}

/// <summary>Accepts any password, and also none, so that an application can keep its connection string.</summary>
internal sealed class AnyPassword : IAuthenticationSettings, IGarnetAuthenticator
{
    public bool IsAuthenticated => true;

    public bool CanAuthenticate => true;

    public bool HasACLSupport => false;

    public bool Authenticate(ReadOnlySpan<byte> password, ReadOnlySpan<byte> username) => true;

    public IGarnetAuthenticator CreateAuthenticator(StoreWrapper storeWrapper) => this;

    public void Dispose()
    {
    }
}
