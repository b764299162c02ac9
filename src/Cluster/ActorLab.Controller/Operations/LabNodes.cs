using System.Net;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <inheritdoc />
public sealed class LabNodes(NodeSurvey survey, NodeClient client, FaultPlans faults) : ILabNodes
{
    public int Count => survey.Ids.Count;

    public bool AnyLinkIsCut => !faults.Current.Cuts.IsEmpty;

    public DateTimeOffset? FaultsChangedAt => faults.Edits.LastOrDefault()?.At;

    public async Task<IReadOnlyList<(string Node, Cell Life, T? Answer)>> ReadAll<T>(string path, CancellationToken stopped)
        where T : class
    {
        var answers = await survey.AskAll((node, token) => client.Read<T>(node, path, token), stopped).ConfigureAwait(false);
        return [.. answers.Select(one => (one.Node.Name, NodeSurvey.LifeOf(one.Node), one.Answer))];
    }

    public async Task<JsonNode?> Ask(string? node, HttpMethod method, string path, object? body, TimeSpan limit, CancellationToken stopped)
    {
        node = survey.Asked(node);
        var (status, answer) = await NodeSurvey.Awaited(
            client.Ask(node, method, path, body, limit, stopped), writes: method != HttpMethod.Get).ConfigureAwait(false);
        return status switch
        {
            HttpStatusCode.OK => answer,
            HttpStatusCode.BadRequest => throw new BadInput(NodeClient.SentenceOf(answer) ?? "The node did not understand it."),
            _ => throw new CommandFailed(NodeClient.SentenceOf(answer) ?? $"{node} answered {(int)status}."),
        };
    }
}
