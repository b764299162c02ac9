using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.Json;

namespace ActorLab.Agent;

/// <summary>
/// The agent's control port, with those routes of the lab's own nodes that make sense for an application. It uses .NET's own listener,
/// because a program need not have ASP.NET Core.
/// </summary>
internal sealed class AgentPort(NodeAgent node)
{
    private const int MaxBodyBytes = 8 << 20;

    private readonly byte[] _token = Encoding.UTF8.GetBytes($"Bearer {File.ReadAllText(node.Config.TokenFile).Trim()}");
    private readonly OperationHost _operations = new(node);

    public static void Open(NodeAgent node)
    {
        var listener = new HttpListener { Prefixes = { $"http://127.0.0.1:{node.Config.ControlPort}/" } };
        try
        {
            listener.Start();
        }
        catch (HttpListenerException e)
        {
            AgentEvent.Refuse($"Its control port {node.Config.ControlPort} cannot be opened ({e.Message}): start the lab again.");
        }

        _ = new AgentPort(node).Serve(listener);
    }

    public static (int Status, object? Body) Refusal(int status, string sentence) => (status, new { error = sentence });

    private async Task Serve(HttpListener listener)
    {
        while (true)
        {
            var context = await listener.GetContextAsync().ConfigureAwait(false);
            _ = Task.Run(() => Respond(context));
        }
    }

    private async Task Respond(HttpListenerContext context)
    {
        var (status, json) = (0, "");
        try
        {
            (status, var body) = Refuse(context.Request) ?? await Answer(context.Request).ConfigureAwait(false);
            json = AgentJson.Write(body);
        }
        catch (Exception e)
        {
            (status, json) = (e is JsonException ? 400 : 500, AgentJson.Write(new { error = e.Message }));
        }

        (context.Response.StatusCode, context.Response.ContentType) = (status, "application/json");
        context.Response.KeepAlive = status is not (401 or 403 or 413);
        context.Response.Close(Encoding.UTF8.GetBytes(json), willBlock: true);
    }

    private (int, object?)? Refuse(HttpListenerRequest request) =>
        request.Headers["Origin"] is not null ? Refusal(403, "Requests from web pages (with an Origin header) are not served.")
        : !CryptographicOperations.FixedTimeEquals(_token, Encoding.UTF8.GetBytes(request.Headers["Authorization"] ?? ""))
            ? Refusal(401, "The lab's token is missing or wrong: send \"Authorization: Bearer <token>\".")
        : request.ContentLength64 is < 0 or > MaxBodyBytes && request.HasEntityBody
            ? Refusal(413, $"A request's body needs a length, of at most {MaxBodyBytes} bytes.")
        : null;

    private async Task<(int, object?)> Answer(HttpListenerRequest request)
    {
        using var reader = new StreamReader(request.InputStream);
        var body = await reader.ReadToEndAsync().ConfigureAwait(false);
        var links = node.Links.All;
        return (request.HttpMethod, request.Url!.AbsolutePath.Split('/')[1..]) switch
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
            ("GET", ["akka", var question]) => node.View.Answer(question, name => request.QueryString[name]) is { } answer
                ? (200, answer)
                : Refusal(404, "It has no such actor."),
            ("POST", ["operations"]) => await _operations.Run(AgentJson.Read<OperationOrder>(body)).ConfigureAwait(false),
            ("POST", ["cluster", var verb]) => Change(verb, AgentJson.Read<Member>(body).Node, request.QueryString["incarnation"]),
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
