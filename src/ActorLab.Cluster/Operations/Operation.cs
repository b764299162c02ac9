using System.Diagnostics;
using System.Text.Json.Nodes;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Cluster;

/// <summary>An operation of a user, from its command to its answer.</summary>
public static class Operation
{
    /// <summary>Between two looks at whether an operation has ended.</summary>
    private static readonly TimeSpan Pause = TimeSpan.FromMilliseconds(20);

    /// <summary>Puts a command to a role, and says what came of it.</summary>
    public static async Task<OperationAnswer> Run(
        HostedScenario running, ScenarioEntry entry, string role, object command, TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var before = running.Role(role)?.DurableState;
        var result = await running.Operations.SubmitAsync(
            role, number => MessageFor(running, entry, new OperationRequest(role, number, command, limit)), limit, stopped,
            reads: entry.Reads?.Invoke(command) == true).ConfigureAwait(false);
        running.Activity.Ended(command, result, began);
        if (result.Outcome != Outcome.Ok && running.Trouble is { } trouble && !result.Reason.Contains(trouble, StringComparison.Ordinal))
        {
            result = result with { Reason = $"{result.Reason} {trouble}" };
        }

        var answer = Answer(entry, result);
        return answer.Status == StatusCodes.Status200OK && before is not null && entry.FinalAnswerTo(command) is { } final
            ? await End(running.Role(role)!, now => final(ReliableLinks.RoleState(before), ReliableLinks.RoleState(now)), limit - Stopwatch.GetElapsedTime(began), stopped).ConfigureAwait(false)
            : answer;
    }

    private static object MessageFor(HostedScenario running, ScenarioEntry entry, OperationRequest request) =>
        entry.Invoke is { } wrap ? wrap(request)
        : running.Scenario.Placements.FirstOrDefault(placement => placement.Address.Role == request.Role)?.Role.MessageFor(request)
            ?? request.Command;

    /// <summary>Looks at the role until its state tells how the operation ended.</summary>
    private static async Task<OperationAnswer> End(HostedRole role, Func<object, OperationAnswer?> final, TimeSpan limit, CancellationToken stopped)
    {
        for (var began = Stopwatch.GetTimestamp(); ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            if (role.DurableState is { } now && final(now) is { } answer)
            {
                return answer;
            }

            if (Stopwatch.GetElapsedTime(began) >= limit)
            {
                return OperationAnswer.Error(StatusCodes.Status504GatewayTimeout, SayUnknown($"It started, but {role.Address} did not see it finish in time."));
            }
        }
    }

    /// <summary>What the caller reads.</summary>
    public static OperationAnswer Answer(ScenarioEntry entry, OperationResult result) => result switch
    {
        { Outcome: Outcome.Unknown } => OperationAnswer.Error(StatusCodes.Status504GatewayTimeout, SayUnknown(result.Reason)),
        { Outcome: Outcome.Failed } => OperationAnswer.Error(StatusCodes.Status503ServiceUnavailable, result.Reason),
        { Reply: { } reply } when entry.Answer is { } answer => answer(reply),
        _ => new OperationAnswer(
            StatusCodes.Status200OK, new JsonObject { ["reply"] = result.Reply is null ? null : Canonical.Text(result.Reply) }),
    };

    /// <summary>A caller that reads only one thing must read this.</summary>
    private static string SayUnknown(string reason) =>
        reason.Contains("unknown", StringComparison.Ordinal) ? reason : $"{reason} It is unknown whether it took effect.";
}
