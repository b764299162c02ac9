using System.Diagnostics;
using System.Globalization;
using System.Net;
using System.Text.Json.Nodes;
using ActorLab.Cluster.Crdt;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Exhibits.Experiment;

/// <param name="Outcome">How the call ended.</param>
/// <param name="Items">What a read found.</param>
/// <param name="Error">Why there is no answer.</param>
internal sealed record StoreReply(Outcome Outcome, Set<int> Items = default, string? Error = null);

/// <summary>One store at one consistency level, used over HTTP to keep a shopping cart under each key: a set of item numbers.</summary>
internal abstract class StoreClient(string name)
{
    private static readonly TimeSpan MaxInsistence = TimeSpan.FromSeconds(60);

    public string Name => name;

    /// <summary>Whether the store adds an item itself. If not, the client writes the whole cart.</summary>
    public virtual bool Merges => false;

    public abstract Task<StoreReply> Read(string node, string key, CancellationToken stopped);

    /// <summary>The strongest read that the store has, to see what it has kept.</summary>
    public abstract Task<StoreReply> ReadAll(string node, string key, CancellationToken stopped);

    /// <summary>Adds an item to the cart that the client has seen.</summary>
    public abstract Task<StoreReply> Add(string node, string key, Set<int> seen, int item, CancellationToken stopped);

    /// <summary>Repeats a call that is not measured until it is answered.</summary>
    public async Task<Set<int>> Insist(Func<Task<StoreReply>> call, CancellationToken stopped)
    {
        for (var watch = Stopwatch.StartNew(); ; await Task.Delay(100, stopped).ConfigureAwait(false))
        {
            var reply = await call().ConfigureAwait(false);
            if (reply.Outcome == Outcome.Ok)
            {
                return reply.Items;
            }

            if (watch.Elapsed > MaxInsistence)
            {
                throw new CommandFailed($"{name} did not work for {Durations.Format(MaxInsistence)}, although no link was cut: {reply.Error}");
            }
        }
    }
}

/// <summary>Makes the clients of a lab's stores. Each has its own keys.</summary>
/// <param name="nodes">Talks to the nodes.</param>
/// <param name="replicas">N of the quorum store.</param>
/// <param name="timeout">How long a store may take for a call.</param>
internal sealed class StoreClients(NodeClient nodes, int replicas, TimeSpan timeout)
{
    private int _made;

    public int Majority => (replicas / 2) + 1;

    private TimeSpan Timeout => timeout;

    public StoreClient Raft(string name, bool stale = false) => new RoleStore(this, name, "raft", default, Map.Of(("stale", Flag(stale))), default);

    /// <summary>With R and W both of this size.</summary>
    public StoreClient Quorum(int size, bool writeBack = false, bool sloppy = false) => new RoleStore(
        this, $"quorum R=W={size}{(writeBack ? " write-back" : "")}{(sloppy ? " sloppy" : "")}", "quorum",
        put: Map.Of(("write", $"{size}"), ("sloppy", Flag(sloppy))),
        get: Map.Of(("read", $"{size}"), ("sloppy", Flag(sloppy)), ("write-back", Flag(writeBack))),
        getAll: Map.Of(("read", $"{replicas}")));

    /// <summary>Read and written at the local replica.</summary>
    public StoreClient Crdt(string type) => new CrdtType(this, type);

    private static string Flag(bool isSet) => isSet ? "true" : "false";

    private async Task<StoreReply> Send(string node, NodeRequest request, bool writes, CancellationToken stopped)
    {
        var noAnswer = writes ? Outcome.Unknown : Outcome.Failed;
        try
        {
            var answer = await nodes.Operate(node, request, stopped).ConfigureAwait(false);
            return (HttpStatusCode)answer.Status switch
            {
                HttpStatusCode.OK => new StoreReply(Outcome.Ok, ItemsOf(answer.Body?["value"])),
                HttpStatusCode.NotFound when !writes => new StoreReply(Outcome.Ok),
                HttpStatusCode.ServiceUnavailable => new StoreReply(Outcome.Failed, Error: answer.Sentence),
                HttpStatusCode.GatewayTimeout => new StoreReply(noAnswer, Error: answer.Sentence),
                _ => throw new CommandFailed($"{node} answered {answer.Status} to {request.Path}: {answer.Sentence}"),
            };
        }
        catch (NodeSilent e)
        {
            return new StoreReply(e.NeverAsked ? Outcome.Failed : noAnswer, Error: e.Message);
        }
    }

    private static Set<int> ItemsOf(JsonNode? value) => (value is JsonArray items ? items.GetValues<string>() : ((string?)value)?.Split(' ') ?? [])
        .Select(item => int.Parse(item, CultureInfo.InvariantCulture)).ToSet();

    private sealed class RoleStore(
        StoreClients lab, string name, string scenario, Map<string, string> put, Map<string, string> get, Map<string, string> getAll) : StoreClient(name)
    {
        private readonly int _number = ++lab._made;

        public override Task<StoreReply> Read(string node, string key, CancellationToken stopped) => Call(node, "get", key, get, stopped);

        public override Task<StoreReply> ReadAll(string node, string key, CancellationToken stopped) => Call(node, "get", key, getAll, stopped);

        public override Task<StoreReply> Add(string node, string key, Set<int> seen, int item, CancellationToken stopped) =>
            Call(node, "put", key, put.Set("value", string.Join(' ', seen.Add(item))), stopped);

        private Task<StoreReply> Call(string node, string operation, string key, Map<string, string> arguments, CancellationToken stopped) => lab.Send(
            node, OperationClient.RequestFor(scenario, operation, arguments.Set("key", $"{_number}-{key}").ToDictionary(), lab.Timeout),
            writes: operation == "put", stopped);
    }

    private sealed class CrdtType(StoreClients lab, string type) : StoreClient($"crdt {type}")
    {
        public override bool Merges => type == "set";

        public override Task<StoreReply> Read(string node, string key, CancellationToken stopped) => Get(node, key, "local", stopped);

        public override Task<StoreReply> ReadAll(string node, string key, CancellationToken stopped) => Get(node, key, "all", stopped);

        public override Task<StoreReply> Add(string node, string key, Set<int> seen, int item, CancellationToken stopped)
        {
            var value = Merges ? $"{item}" : string.Join(' ', seen.Add(item));
            var call = new CrdtCall(Merges ? "add" : "put", null, value, "local", Durations.Format(lab.Timeout));
            return lab.Send(node, new NodeRequest($"crdt/{type}/{key}", call, lab.Timeout), writes: true, stopped);
        }

        private Task<StoreReply> Get(string node, string key, string level, CancellationToken stopped) => lab.Send(
            node, new NodeRequest($"crdt/{type}/{key}?read={level}&timeout={Durations.Format(lab.Timeout)}", null, lab.Timeout),
            writes: false, stopped);
    }
}
