using System.Net;
using System.Net.Sockets;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>
/// The agent's control port, with those routes of the lab's own nodes that make sense for an application.
/// </summary>
internal sealed class AgentPort(NodeAgent node)
{
    private const int MaxBodyBytes = 8 << 20;

    private readonly byte[] _token = Encoding.UTF8.GetBytes($"Bearer {File.ReadAllText(node.Config.TokenFile).Trim()}");
    private readonly OperationHost _operations = new(node);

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

    public static (int Status, object? Body) Refusal(int status, string sentence) => (status, new { error = sentence });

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
        try
        {
            var (status, body) = Refuse(request) ?? await Answer(request, input).ConfigureAwait(false);
            return (status, AgentJson.Write(body));
        }
        catch (Exception e)
        {
            return (e is JsonException ? 400 : 500, AgentJson.Write(new { error = e.Message }));
        }
    }

    private (int, object?)? Refuse(PortRequest request) =>
        request.Headers.ContainsKey("Origin") ? Refusal(403, "Requests from web pages (with an Origin header) are not served.")
        : !CryptographicOperations.FixedTimeEquals(_token, Encoding.UTF8.GetBytes(request.Headers.GetValueOrDefault("Authorization", "")))
            ? Refusal(401, "The lab's token is missing or wrong: send \"Authorization: Bearer <token>\".")
        : request.Length is < 0 or > MaxBodyBytes ? Refusal(413, $"A request's body needs a length, of at most {MaxBodyBytes} bytes.")
        : null;

    private async Task<(int, object?)> Answer(PortRequest request, Stream input)
    {
        var bytes = new byte[request.Length];
        await input.ReadExactlyAsync(bytes).ConfigureAwait(false);
        var body = Encoding.UTF8.GetString(bytes);
        var links = node.Links.All;
        return (request.Method, request.Url.AbsolutePath.Split('/')[1..]) switch
        {
            ("PUT", ["faults"]) => (200, new { Applied = node.Obey(AgentJson.Read<AgentFaults>(body)), Version = node.FaultsVersion }),
            _ when node.System is null => Refusal(503, $"{node.Config.Node} is starting."),
            ("GET", ["status"]) => (200, node.Status()),
            ("GET", ["links"]) => (200, links.Select(link => link.Status())),
            ("GET", ["faults"]) => (200, new
            {
                Version = node.FaultsVersion,
                Rules = links.SelectMany(link => link.Counts())
                    .Append(new { Rule = $"journal {node.Config.Node}", To = "", Hit = node.Journal.Struck }),
                Lines = Array.Empty<object>(),
                LostInCuts = links.Sum(link => link.Lost),
            }),
            ("GET", ["live"]) => (200, Array.Empty<object>()),
            ("GET", ["patience"]) => (200, node.Patience()),
            ("GET", ["akka", var question]) => node.View.Answer(question, request.Query) is { } answer
                ? (200, answer)
                : Refusal(404, "It has no such actor."),
            ("POST", ["operations"]) => await _operations.Run(AgentJson.Read<OperationOrder>(body)).ConfigureAwait(false),
            ("POST", ["cluster", var verb]) => Change(verb, AgentJson.Read<Member>(body).Node, request.Query("incarnation")),
            _ => Refusal(404, "An application's node has no such route."),
        };
    }

    private (int, object?) Change(string verb, string? other, string? incarnation)
    {
        var (cluster, address) = (node.Cluster, node.AddressOf(other ?? ""));
        Action? change = verb switch
        {
            "leave" => () => cluster.Leave(cluster.SelfAddress),
            "found" when incarnation == $"{node.Config.Incarnation}" => () => cluster.Join(cluster.SelfAddress),
            "join" when address is not null => () => cluster.Join(address),
            "down" when address is not null => () => cluster.Down(address),
            _ => null,
        };
        change?.Invoke();
        return change is null ? Refusal(404, "The lab has no such node or incarnation.") : (202, new { verb });
    }

    private sealed record Member(string? Node);
}
