using System.Collections.Concurrent;
using System.Text.Json.Nodes;

namespace ProgramNodes;

/// <summary>Returns the fields of the answer to a request. Without a type, the answer has the request's with <c>_ok</c>.</summary>
internal delegate Task<JsonObject> Handler(string type, JsonObject request, string from);

/// <summary>The protocol. All handlers and their continuations run on one thread, so they need no locks.</summary>
internal sealed class Node : SynchronizationContext
{
    private readonly BlockingCollection<Action> _work = [];
    private readonly Dictionary<long, Action<JsonObject>> _open = [];
    private readonly StreamWriter _output = new(Console.OpenStandardOutput());
    private Handler? _handler;

    /// <summary>An answer to a request from before a kill must not be taken for that to a new one.</summary>
    private long _messages = Random.Shared.NextInt64(1L << 48);

    public string Id { get; private set; } = "";

    public string[] Ids { get; private set; } = [];

    public IEnumerable<string> Others => Ids.Where(id => id != Id);

    public static void Run(Func<Node, Handler> make)
    {
        var node = new Node();
        SetSynchronizationContext(node);
        new Thread(() =>
        {
            using var input = new StreamReader(Console.OpenStandardInput());
            while (input.ReadLine() is { } line)
            {
                node._work.Add(() => node.Hear(JsonNode.Parse(line)!, make));
            }

            Environment.Exit(0);
        }).Start();
        foreach (var work in node._work.GetConsumingEnumerable())
        {
            work();
            node._output.Flush();
        }
    }

    /// <summary>A file that survives a kill; null under a harness that has none.</summary>
    public static string? FileNamed(string name) =>
        Environment.GetEnvironmentVariable("ACTORLAB_NODE_DIR") is { } folder ? Path.Combine(folder, name) : null;

    public static JsonObject Error(int code, string text) => new() { ["type"] = "error", ["code"] = code, ["text"] = text };

    public static Handler AtOnce(Func<string, JsonObject, JsonObject> answer) =>
        (type, request, _) => Task.FromResult(answer(type, request));

    public override void Post(SendOrPostCallback d, object? state) => _work.Add(() => d(state));

    /// <summary>Null if no answer comes in time.</summary>
    public async Task<JsonObject?> Call(string to, JsonObject request, int millis = 2_000)
    {
        var (number, answer) = (++_messages, new TaskCompletionSource<JsonObject?>());
        _open[number] = answer.SetResult;
        request["msg_id"] = number;
        Write(to, request);
        try
        {
            return await answer.Task.WaitAsync(TimeSpan.FromMilliseconds(millis));
        }
        catch (TimeoutException)
        {
            _open.Remove(number);
            return null;
        }
    }

    /// <summary>For requests that may be repeated.</summary>
    public async Task<JsonObject> Insist(string to, JsonObject request) => await Call(to, request) ?? await Insist(to, request);

    private async void Hear(JsonNode message, Func<Node, Handler> make)
    {
        var (from, body) = ((string)message["src"]!, message["body"]!.AsObject());
        if ((long?)body["in_reply_to"] is { } number)
        {
            _open.Remove(number, out var waiting);
            waiting?.Invoke(body);
            return;
        }

        var type = (string)body["type"]!;
        if (type == "init")
        {
            (Id, Ids) = ((string)body["node_id"]!, [.. body["node_ids"]!.AsArray().Select(id => (string)id!)]);
            _handler = make(this);
            Console.Error.WriteLine($"{Id} is one of {Ids.Length} nodes");
        }

        var answer = type is "init" or "topology" ? [] : _handler is null ? Error(11, "not initialised") : await _handler(type, body, from);
        answer["type"] ??= $"{type}_ok";
        answer["in_reply_to"] = (long?)body["msg_id"];
        Write(from, answer);
    }

    private void Write(string to, JsonObject body) =>
        _output.Write($"{{\"src\":\"{Id}\",\"dest\":\"{to}\",\"body\":{body.ToJsonString()}}}\n");
}
