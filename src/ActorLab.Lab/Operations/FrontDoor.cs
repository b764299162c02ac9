using System.Net;
using System.Security.Cryptography;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>One address for the <see cref="OperationKind.IsBalanced">balanced</see> operations of all nodes.</summary>
internal sealed class FrontDoor(NodeSurvey survey, NodeClient client, ScenarioBoard board, OperationSender sender)
{
    private long _last = -1;

    /// <summary><c>GET /{scenario}/{operation}</c>, with the arguments in the query.</summary>
    public void Map(IEndpointRouteBuilder routes)
    {
        foreach (var scenario in AlgorithmIndex.Forms)
        {
            foreach (var kind in scenario.Operations.Where(kind => kind.IsBalanced))
            {
                routes.MapGet($"/{scenario.Name}/{kind.Name}", context => Get(scenario, kind, context));
            }
        }
    }

    /// <summary>Asks <paramref name="first"/> or the next node in turn, and one more if that one does not serve it.</summary>
    /// <exception cref="NodeSilent">The second node did not answer either.</exception>
    /// <exception cref="CommandFailed">No node runs.</exception>
    public async Task<NodeAnswer> Ask(
        LabScenario scenario, OperationKind kind, Dictionary<string, string> arguments, string? first, TimeSpan limit, CancellationToken stopped)
    {
        arguments.TryAdd(Balanced.Request.Name, RandomNumberGenerator.GetHexString(12, lowercase: true));
        first ??= Hosts(scenario, kind) is { Count: > 0 } hosts ? hosts[(int)(Interlocked.Increment(ref _last) % hosts.Count)]
            : survey.Asked(null);
        try
        {
            if (await Attempt(first).ConfigureAwait(false) is { Status: < 500 } answer)
            {
                return answer;
            }
        }
        catch (NodeSilent)
        {
            // It may have served the request, but serving it twice does no harm.
        }

        arguments[Balanced.Retry.Name] = "true";
        var second = await FirstReady(Hosts(scenario, kind).Where(node => node != first), limit, stopped).ConfigureAwait(false);
        return await Attempt(second ?? first).ConfigureAwait(false);

        Task<NodeAnswer> Attempt(string node) => sender.Ask(new UserOperation(scenario, kind, arguments), node, limit, stopped);
    }

    private List<string> Hosts(LabScenario scenario, OperationKind kind) =>
        [.. board.HostsOf(scenario.Name, kind.Role).Intersect(survey.Running)];

    /// <summary>The only retry must not be spent on a node that died at the same time, or is still starting.</summary>
    private async Task<string?> FirstReady(IEnumerable<string> nodes, TimeSpan limit, CancellationToken stopped)
    {
        var checks = nodes.ToDictionary(node => client.Ask(node, HttpMethod.Get, "health/ready", null, limit, stopped));
        await foreach (var check in Task.WhenEach(checks.Keys).ConfigureAwait(false))
        {
            if (check is { IsCompletedSuccessfully: true, Result.Status: HttpStatusCode.OK })
            {
                return checks[check];
            }
        }

        return null;
    }

    private async Task Get(LabScenario scenario, OperationKind kind, HttpContext context)
    {
        try
        {
            board.RequireRunning(scenario.Name);
            var arguments = context.Request.Query.ToDictionary(pair => pair.Key, pair => pair.Value.ToString());
            var answer = await Ask(scenario, kind, arguments, null, kind.Limit ?? KvRequest.DefaultLimit, context.RequestAborted).ConfigureAwait(false);
            await Results.Json(answer.Body, OutputJson.Options, statusCode: answer.Status).ExecuteAsync(context).ConfigureAwait(false);
        }
        catch (Exception e) when (e is NodeSilent or CommandFailed or BadInput)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status503ServiceUnavailable, e.Message).ConfigureAwait(false);
        }
    }
}
