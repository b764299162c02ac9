using System.Net;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <inheritdoc />
internal sealed class LabNodes(LabContext lab) : ILabNodes
{
    public int Count => lab.Supervisor.Names.Count;

    public bool AnyLinkIsCut => !lab.Faults.Current.Cuts.IsEmpty;

    public DateTimeOffset? FaultsChangedAt => lab.Faults.Edits.LastOrDefault()?.At;

    public async Task<IReadOnlyList<(string Node, Cell Life, T? Answer)>> ReadAll<T>(string path, CancellationToken stopped)
        where T : class
    {
        var answers = await lab.AskAll((node, token) => lab.Nodes.Read<T>(node, path, token), stopped).ConfigureAwait(false);
        return [.. answers.Select(one => (one.Node.Name, NodeSurvey.LifeOf(one.Node), one.Answer))];
    }

    public async Task<JsonNode?> Ask(string? node, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped)
    {
        node = lab.Asked(node);
        var (status, answer) = await NodeSurvey.Awaited(
            lab.Nodes.Ask(node, method, path, body, limit, stopped), writes: method != HttpMethod.Get).ConfigureAwait(false);
        return status switch
        {
            HttpStatusCode.OK => answer,
            HttpStatusCode.BadRequest => throw new BadInput(NodeClient.SentenceOf(answer) ?? "The node did not understand it."),
            _ => throw new CommandFailed(NodeClient.SentenceOf(answer) ?? $"{node} answered {(int)status}."),
        };
    }
}
