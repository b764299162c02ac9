using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>What a client sends to a node.</summary>
/// <param name="Path">Of the node's HTTP port, without the first slash.</param>
/// <param name="Body">Sent as JSON; null for a request that only reads.</param>
/// <param name="Limit">How long the node may work on it.</param>
public sealed record NodeRequest(string Path, object? Body, TimeSpan Limit);

/// <summary>What a node answered to an operation.</summary>
/// <param name="Node">Which one.</param>
/// <param name="Status">See <see cref="OperationAnswer"/>.</param>
/// <param name="Body">Null where it was no JSON.</param>
public sealed record NodeAnswer(string Node, int Status, JsonNode? Body)
{
    public const int Done = 200;

    /// <summary>It took no effect and never will: only then may it be asked for again.</summary>
    public const int SurelyNotDone = 503;

    /// <summary>Silence as an answer, whose outcome is unknown.</summary>
    public static NodeAnswer Silent(string node, NodeSilent why) => new(node, 504, new JsonObject { ["error"] = why.Message });

    public Outcome Outcome => Status switch
    {
        Done => Outcome.Ok,
        SurelyNotDone or (>= 400 and < 500) => Outcome.Failed,
        _ => Outcome.Unknown,
    };

    /// <summary>Whether an application's operation has run out of time. Another exception may be its way to say no.</summary>
    public bool IsTimeout => Body is JsonObject fields && (bool?)fields["isTimeout"] == true;

    /// <summary>Why it was not done.</summary>
    public string Sentence => NodeClient.SentenceOf(Body) ?? $"{Node} answered {Status}.";
}

/// <summary>How console, tests, benchmarks and experiments put an operation to a node.</summary>
public static class OperationClient
{
    /// <summary>What a node gets beyond an operation's limit, so that its own answer comes first.</summary>
    private static readonly TimeSpan Slack = TimeSpan.FromSeconds(2);

    /// <summary>One of the scenario's <see cref="Scenario.Operations"/>.</summary>
    public static NodeRequest RequestFor(string scenario, string operation, IReadOnlyDictionary<string, string>? arguments, TimeSpan limit) =>
        new(PathOf(scenario), new OperationCall(operation, arguments, Durations.Format(limit)), limit);

    /// <summary>An operation of the scenario's workload.</summary>
    public static NodeRequest RequestFor(string scenario, Draw draw, TimeSpan limit) =>
        new(PathOf(scenario), new OperationCall("", null, Durations.Format(limit)) { Draw = draw }, limit);

    /// <exception cref="NodeSilent">The node did not answer.</exception>
    public static async Task<NodeAnswer> Operate(this NodeClient nodes, string node, NodeRequest request, CancellationToken stopped)
    {
        var method = request.Body is null ? HttpMethod.Get : HttpMethod.Post;
        var (status, body) = await nodes.Ask(node, method, request.Path, request.Body, request.Limit + Slack, nodes.WasTimeHeld, stopped)
            .ConfigureAwait(false);
        return new NodeAnswer(node, (int)status, body);
    }

    private static string PathOf(string scenario) => $"scenarios/{scenario}/operations";
}
