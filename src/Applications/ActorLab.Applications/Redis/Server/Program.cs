// The private Redis of a simulated run. The lab builds this folder with Garnet when an application first needs it: see RedisProgram.
// Garnet keeps the data, and runs single commands and Lua. The rest is done here, because there Garnet differs from Redis.
using System.Globalization;
using System.Net;
using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Security.Cryptography.X509Certificates;
using ActorLab.RedisServer;

CultureInfo.CurrentCulture = CultureInfo.InvariantCulture;
var trustedSubject = args[2];
var address = IPAddress.Parse(args.ElementAtOrDefault(3) ?? "0.0.0.0");
var server = new Server(args.ElementAtOrDefault(4) ?? "/var/lib/actorlab-redis");

// Hosted servers speak TLS on a second port.
var certificate = new Lazy<X509Certificate2>(() => new CertificateRequest(trustedSubject, ECDsa.Create(), HashAlgorithmName.SHA256)
    .CreateSelfSigned(DateTimeOffset.UnixEpoch, DateTimeOffset.UnixEpoch.AddYears(200)));
Task[] loops = [Listen(int.Parse(args[0]), isSecure: false), Listen(int.Parse(args[1]), isSecure: true), server.Replicate()];
Console.WriteLine("ready");
await await Task.WhenAny(loops);

async Task Listen(int port, bool isSecure)
{
    var listener = new TcpListener(address, port);
    listener.Start();
    while (true)
    {
        _ = Serve(await listener.AcceptSocketAsync(), isSecure);
    }
}

async Task Serve(Socket socket, bool isSecure)
{
    using (socket)
    {
        socket.NoDelay = true;
        using Stream stream = isSecure ? new SslStream(new NetworkStream(socket)) : new NetworkStream(socket);
        if (stream is SslStream secure)
        {
            await secure.AuthenticateAsServerAsync(certificate.Value);
        }

        await new Connection(server).Serve(stream);
    }
}
