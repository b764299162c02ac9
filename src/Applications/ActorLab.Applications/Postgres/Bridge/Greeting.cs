using System.Net.Security;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using static ActorLab.Applications.PostgresMessages;

namespace ActorLab.Applications;

/// <summary>What a client says before it has a backend.</summary>
/// <param name="Client">The connection, inside TLS if the client has asked for that.</param>
/// <param name="Body">Its first message after those about encryption, without its length.</param>
internal sealed record Greeting(Stream Client, byte[] Body)
{
    /// <summary>PostgreSQL's own limit.</summary>
    private const int MaxBytes = 10_000;

    /// <summary>The backend whose statement it cancels; null if it wants a session.</summary>
    public (int Pid, int Key)? Cancels =>
        Fields() is var fields && fields.Int32() == CancelRequest ? (fields.Int32(), fields.Int32()) : null;

    public string User => Setting("user") ?? PrivatePostgres.Admin;

    public string Database => Setting("database") ?? User;

    /// <param name="client">A new connection.</param>
    /// <param name="tls">Null to refuse TLS.</param>
    /// <exception cref="InvalidDataException">It is not PostgreSQL's protocol.</exception>
    public static async Task<Greeting> Read(Socket client, SslServerAuthenticationOptions? tls)
    {
        const byte tlsHandshake = 0x16;
        var first = new byte[1];
        await client.ReceiveAsync(first, SocketFlags.Peek).ConfigureAwait(false);
        var stream = new NetworkStream(client);
        return await (first is [tlsHandshake] && tls is not null ? ReadInTls(stream, tls) : Negotiate(stream, tls)).ConfigureAwait(false);
    }

    /// <summary>Asks the client for its password.</summary>
    public async Task<bool> Knows(string password)
    {
        await Client.WriteAsync(PasswordRequest).ConfigureAwait(false);
        await Client.ReadExactlyAsync(new byte[1]).ConfigureAwait(false);
        var given = await ReadBody(Client).ConfigureAwait(false);
        return CryptographicOperations.FixedTimeEquals(given, Encoding.UTF8.GetBytes($"{password}\0"));
    }

    public ValueTask Refuse(string code, string text) => Client.WriteAsync(Fatal(code, text));

    private static async Task<Greeting> ReadInTls(Stream client, SslServerAuthenticationOptions tls)
    {
        var secure = new SslStream(client);
        await secure.AuthenticateAsServerAsync(tls).ConfigureAwait(false);
        return await Negotiate(secure, tls: null).ConfigureAwait(false);
    }

    private static async Task<Greeting> Negotiate(Stream client, SslServerAuthenticationOptions? tls)
    {
        while (true)
        {
            var greeting = new Greeting(client, await ReadBody(client).ConfigureAwait(false));
            switch (greeting.Fields().Int32())
            {
                case TlsRequest when tls is not null:
                    await client.WriteAsync("S"u8.ToArray()).ConfigureAwait(false);
                    return await ReadInTls(client, tls).ConfigureAwait(false);
                case TlsRequest or GssRequest:
                    await client.WriteAsync("N"u8.ToArray()).ConfigureAwait(false);
                    break;
                case CancelRequest or (>= Version3 and <= Version3 + ushort.MaxValue):
                    return greeting;
                case var code:
                    throw new InvalidDataException($"a greeting of version {code >> 16}.{code & ushort.MaxValue}");
            }
        }
    }

    private static async Task<byte[]> ReadBody(Stream client)
    {
        var head = new byte[sizeof(int)];
        await client.ReadExactlyAsync(head).ConfigureAwait(false);
        var length = new MessageReader(default, head).Int32();
        if (length is < sizeof(int) or > MaxBytes)
        {
            throw new InvalidDataException($"a greeting that begins with 0x{Convert.ToHexString(head)}");
        }

        var body = new byte[length - sizeof(int)];
        await client.ReadExactlyAsync(body).ConfigureAwait(false);
        return body;
    }

    private MessageReader Fields() => new(default, Body);

    private string? Setting(string name)
    {
        var pairs = Encoding.UTF8.GetString(Body.AsSpan(sizeof(int))).Split('\0').Chunk(2);
        return pairs.FirstOrDefault(pair => pair is [var key, not ""] && key == name)?[1];
    }
}
