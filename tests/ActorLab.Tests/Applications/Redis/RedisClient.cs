using System.Net.Sockets;
using System.Text;
using ActorLab.RedisServer;

namespace ActorLab.Tests.Applications;

/// <summary>A connection that shows replies as they are on the wire.</summary>
internal sealed class RedisClient(int port) : IDisposable
{
    private readonly TcpClient _tcp = new("127.0.0.1", port) { NoDelay = true, ReceiveTimeout = 60_000 };
    private readonly byte[] _buffer = new byte[1 << 16];
    private string _received = "";

    /// <summary>Sends several commands in one packet.</summary>
    public void Send(params string[][] commands) =>
        _tcp.GetStream().Write(Encoding.Latin1.GetBytes(string.Concat(commands.Select(Resp.Command))));

    public Resp Call(params string[] words)
    {
        Send(words);
        return Receive();
    }

    public Resp Receive()
    {
        while (true)
        {
            var rest = _received.AsSpan();
            if (Resp.Read(ref rest) is { } reply)
            {
                _received = rest.ToString();
                return reply;
            }

            _received += Encoding.Latin1.GetString(_buffer, 0, _tcp.GetStream().ReadAtLeast(_buffer, 1));
        }
    }

    public void Dispose() => _tcp.Dispose();
}
