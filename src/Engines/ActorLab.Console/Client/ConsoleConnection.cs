using System.Globalization;
using System.Net;
using System.Net.Sockets;
using System.Text;

namespace ActorLab.Console;

/// <summary>
/// As much of HTTP/1.1 as a lab's console speaks, on one socket. <c>pbm</c> starts anew for each command, and preparing
/// <c>HttpClient</c> would add a third to its processor time.
/// There is no proxy here that could see the token, and no redirect that could lead it elsewhere.
/// </summary>
/// <remarks>A broken connection is an <see cref="IOException"/>, an answer that is no HTTP a <see cref="FormatException"/>.</remarks>
internal sealed class ConsoleConnection(Socket socket) : IDisposable
{
    private const int BufferBytes = 16 * 1024;
    private const int MostHeaders = 100;
    private const long UntilClosed = long.MaxValue;

    private static readonly TimeSpan ConnectLimit = TimeSpan.FromSeconds(3);

    /// <summary>How long a thread outside the pool just waits: most answers come sooner than .NET prepares to await them.</summary>
    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(100);

    private readonly byte[] _buffer = new byte[BufferBytes];
    private int _start;
    private int _end;
    private bool _isChunked;

    /// <summary>Bytes to come of the body, or of its present chunk.</summary>
    private long _left;

    public int Status { get; private set; }

    public string? ETag { get; private set; }

    /// <summary>Whether the last answer has ended, and the lab has not closed the connection since.</summary>
    public bool IsIdle => _left == 0 && Unread.SequenceEqual(_isChunked ? "\r\n0\r\n\r\n"u8 : []) && !socket.Poll(0, SelectMode.SelectRead);

    private ReadOnlySpan<byte> Unread => _buffer.AsSpan(_start, _end - _start);

    /// <returns>Null where nothing listens.</returns>
    public static async Task<ConsoleConnection?> Open(PbmAddress address, CancellationToken stopped)
    {
        var isUsual = address.Host == PbmAddress.Default.Host;
        var socket = isUsual
            ? new Socket(AddressFamily.InterNetwork, SocketType.Stream, ProtocolType.Tcp)
            : new Socket(SocketType.Stream, ProtocolType.Tcp);
        try
        {
            socket.NoDelay = true;
            if (isUsual)
            {
                socket.Connect(new IPEndPoint(IPAddress.Loopback, address.Port));
                return new ConsoleConnection(socket);
            }

            using var limit = CancellationTokenSource.CreateLinkedTokenSource(stopped);
            limit.CancelAfter(ConnectLimit);
            await socket.ConnectAsync(address.Host.Trim('[', ']'), address.Port, limit.Token).ConfigureAwait(false);
            return new ConsoleConnection(socket);
        }
        catch (Exception e) when (e is SocketException or OperationCanceledException)
        {
            socket.Dispose();
            stopped.ThrowIfCancellationRequested();
            return null;
        }
    }

    public void Dispose() => socket.Dispose();

    /// <summary>Sends a request, and reads its answer up to the body.</summary>
    public async Task Ask(byte[] request, CancellationToken stopped)
    {
        (_start, _end, _isChunked, _left, ETag) = (0, 0, false, UntilClosed, null);
        await Send(request, stopped).ConfigureAwait(false);
        Status = (await Line(stopped).ConfigureAwait(false)).Split(' ') is ["HTTP/1.1" or "HTTP/1.0", { Length: 3 } status, ..]
            ? (int)NumberOf(status, NumberStyles.None)
            : throw new FormatException("It is no HTTP.");
        for (var headers = 0; await Line(stopped).ConfigureAwait(false) is { Length: > 0 } line; headers++)
        {
            Note(headers < MostHeaders ? line : throw new FormatException("It has too many headers."));
        }

        _left = _isChunked || Status == (int)HttpStatusCode.NotModified ? 0 : _left;
    }

    /// <summary>Appends the next bytes of the body.</summary>
    /// <returns>False at its end.</returns>
    public async Task<bool> Read(Stream body, CancellationToken stopped)
    {
        while (_isChunked && _left == 0)
        {
            if (await Line(stopped).ConfigureAwait(false) is { Length: > 0 } size
                && (_left = NumberOf(size, NumberStyles.AllowHexSpecifier)) == 0)
            {
                _isChunked = false;
                await Line(stopped).ConfigureAwait(false);
            }
        }

        if (_left == 0)
        {
            return false;
        }

        if (_start == _end && !await Receive(stopped).ConfigureAwait(false))
        {
            return _left == UntilClosed ? false : throw Cut();
        }

        var count = (int)Math.Min(_left, _end - _start);
        body.Write(_buffer, _start, count);
        _start += count;
        _left -= _left == UntilClosed ? 0 : count;
        return true;
    }

    private static IOException Cut() => new("The answer ended too early.");

    private static long NumberOf(string text, NumberStyles style) =>
        long.TryParse(text, style, CultureInfo.InvariantCulture, out var number) && number >= 0
            ? number
            : throw new FormatException("A length or a status is no number.");

    private void Note(string header)
    {
        var colon = header.IndexOf(':');
        var value = header[(colon + 1)..].Trim();
        switch (header[..Math.Max(colon, 0)].ToLowerInvariant())
        {
            case "content-length":
                _left = NumberOf(value, NumberStyles.None);
                break;
            case "transfer-encoding":
                _isChunked = true;
                break;
            case "etag" when !value.Any(char.IsControl):
                ETag = value;
                break;
        }
    }

    private async Task Send(byte[] request, CancellationToken stopped)
    {
        try
        {
            // A short one fits into the system's buffer, even if the lab does not read.
            var sent = request.Length <= BufferBytes ? socket.Send(request) : 0;
            while (sent < request.Length)
            {
                sent += await socket.SendAsync(request.AsMemory(sent), stopped).ConfigureAwait(false);
            }
        }
        catch (SocketException)
        {
            // The lab may have refused it before its end: reading tells.
        }
    }

    private async Task<string> Line(CancellationToken stopped)
    {
        int length;
        while ((length = Unread.IndexOf((byte)'\n')) < 0)
        {
            if (Unread.Length == BufferBytes)
            {
                throw new FormatException("A line is too long.");
            }

            if (!await Receive(stopped).ConfigureAwait(false))
            {
                throw Cut();
            }
        }

        var line = Encoding.UTF8.GetString(_buffer, _start, length).TrimEnd('\r');
        _start += length + 1;
        return line;
    }

    /// <returns>False when the lab has closed the connection.</returns>
    private async Task<bool> Receive(CancellationToken stopped)
    {
        stopped.ThrowIfCancellationRequested();
        Unread.CopyTo(_buffer);
        (_start, _end) = (0, _end - _start);
        try
        {
            var count = !Thread.CurrentThread.IsThreadPoolThread && socket.Poll(Patience, SelectMode.SelectRead)
                ? socket.Receive(_buffer.AsSpan(_end))
                : await socket.ReceiveAsync(_buffer.AsMemory(_end), stopped).ConfigureAwait(false);
            _end += count;
            return count > 0;
        }
        catch (SocketException e)
        {
            stopped.ThrowIfCancellationRequested(); // A cancelled read can end as a socket's error.
            throw new IOException(e.Message, e);
        }
    }
}
