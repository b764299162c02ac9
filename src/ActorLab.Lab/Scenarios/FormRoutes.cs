using ActorLab.Cluster;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>The routes that an algorithm has by what it says of itself, on a node's control port.</summary>
internal static class FormRoutes
{
    private const int MostEntries = FormSyntax.MaxEntries;
    private const int UsualEntries = FormSyntax.UsualEntries;

    /// <summary>An election completes nothing by itself, so the wait is only for the message to be taken.</summary>
    private static readonly TimeSpan Taken = TimeSpan.FromMilliseconds(50);

    public static void Map(IEndpointRouteBuilder routes, LabNode node, ScenarioEntry entry)
    {
        foreach (var path in entry.StorePaths)
        {
            KvRoutes.Map(routes, node, entry, path);
        }

        foreach (var excerpt in entry.Excerpts)
        {
            routes.MapGet($"/{entry.Name}/{excerpt.Name}", (long? from, int? limit) => Read(node, entry.Name, excerpt, from, limit));
        }

        if (entry.Leading is { Stand: { } stand } leading)
        {
            routes.MapPost($"/{entry.Name}/elect", async () =>
            {
                var result = node.Find(entry.Name) is { } running
                    ? await running.Operations.SubmitAsync(leading.Role, _ => stand(), Taken).ConfigureAwait(false)
                    : new OperationResult(Outcome.Failed, null, $"{node.Node} does not run {entry.Name}.");
                return result.Outcome == Outcome.Failed ? Refusal(result.Reason) : Results.Json(new { asked = true });
            });
        }
    }

    private static IResult Read(LabNode node, string name, Excerpt excerpt, long? from, int? limit)
    {
        var running = node.Find(name);
        var role = running?.Role(excerpt.Role);
        return role?.DurableState is { } state
            ? Results.Json(excerpt.Read(ReliableLinks.RoleState(state), from, Math.Clamp(limit ?? UsualEntries, 1, MostEntries)), NodeJson.Options)
            : Refusal(running is null ? $"{node.Node} does not run {name}."
                : role is null ? $"{node.Node} hosts no {excerpt.Role} of {name}."
                : role.HaltReason ?? $"{node.Node} is recovering its {excerpt.Name}.");
    }

    private static IResult Refusal(string sentence) =>
        Results.Json(new { error = sentence }, statusCode: StatusCodes.Status503ServiceUnavailable);
}
