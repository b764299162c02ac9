using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using static ActorLab.Agent.AgentRoutes;

namespace ActorLab.Agent;

/// <summary>The agent's control port, on loopback.</summary>
internal sealed class AgentPort(NodeAgent node)
{
    private const int MaxBodyBytes = 8 << 20;

    private readonly byte[] _token = Encoding.UTF8.GetBytes($"Bearer {File.ReadAllText(node.Config.TokenFile).Trim()}");
    private readonly AgentRoutes _routes = new(node);

    public static void Open(NodeAgent node)
    {
        var listener = new TcpListener(IPAddress.Loopback, node.Config.ControlPort);
        try
        {
            listener.Start();
        }
        catch (SocketException e)
        {
            AgentEvent.Refuse($"Its control port {node.Config.ControlPort} cannot be opened ({e.Message}): start the lab again.");
        }

        _ = new AgentPort(node).Serve(listener);
    }

    private async Task Serve(TcpListener listener)
    {
        while (true)
        {
            try
            {
                var socket = await listener.AcceptSocketAsync().ConfigureAwait(false);
                _ = Task.Run(() => Converse(socket));
            }
            catch (SocketException)
            {
                await Task.Delay(100).ConfigureAwait(false); // the client has gone already, or the process is out of files
            }
        }
    }

    private async Task Converse(Socket socket)
    {
        using var stream = new NetworkStream(socket, ownsSocket: true);
        using var input = new BufferedStream(stream);
        try
        {
            socket.NoDelay = true;
            for (var isOpen = true; isOpen && await PortRequest.Read(input).ConfigureAwait(false) is { } request;)
            {
                var (status, json) = await Respond(request, input).ConfigureAwait(false);
                isOpen = status is not (401 or 403 or 413);
                var head = $"HTTP/1.1 {status} {(HttpStatusCode)status}\r\nContent-Type: application/json\r\n"
                    + $"Content-Length: {Encoding.UTF8.GetByteCount(json)}\r\n{(isOpen ? "" : "Connection: close\r\n")}\r\n";
                await stream.WriteAsync(Encoding.UTF8.GetBytes(head + json)).ConfigureAwait(false);
            }
        }
        catch (Exception e) when (e is IOException or SocketException)
        {
            // The client has gone.
        }
    }

    private async Task<(int Status, string Json)> Respond(PortRequest request, Stream input)
    {
        if (Refuse(request) is var (status, why))
        {
            return (status, AgentJson.Write(why));
        }

        var body = new byte[request.Length];
        await input.ReadExactlyAsync(body).ConfigureAwait(false);
        return await _routes.Answer(request.Method, request.Url.AbsolutePath[1..], request.Query, Encoding.UTF8.GetString(body))
            .ConfigureAwait(false);
    }

    private (int, object?)? Refuse(PortRequest request) =>
        request.Headers.ContainsKey("Origin") ? Refusal(403, "Requests from web pages (with an Origin header) are not served.")
        : !request.IsForLoopback ? Refusal(403, "The Host header names another machine: use 127.0.0.1 or localhost.")
        : !CryptographicOperations.FixedTimeEquals(_token, Encoding.UTF8.GetBytes(request.Headers.GetValueOrDefault("Authorization", "")))
            ? Refusal(401, "The lab's token is missing or wrong: send \"Authorization: Bearer <token>\".")
        : request.Length is < 0 or > MaxBodyBytes ? Refusal(413, $"A request's body needs a length, of at most {MaxBodyBytes} bytes.")
        : null;
}
