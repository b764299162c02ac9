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
        var deadline = running.Time.Elapsed + limit;
        var before = running.Role(role)?.DurableState;
        var result = await Submit(
            running, entry, role, command, number => MessageFor(running, entry, new OperationRequest(role, number, command, limit)), limit, stopped)
            .ConfigureAwait(false);
        var answer = Answer(entry, result);
        return answer.Status == StatusCodes.Status200OK && before is not null && entry.FinalAnswerTo(command) is { } final
            ? await End(running.Role(role)!, now => final(ReliableLinks.RoleState(before), ReliableLinks.RoleState(now)), () => running.Time.Elapsed >= deadline, stopped).ConfigureAwait(false)
            : answer;
    }

    /// <summary>Puts an operation of the scenario's own workload to a role.</summary>
    /// <exception cref="FormatException">The workload has no such operation.</exception>
    internal static async Task<DrawnAnswer> Run(
        HostedScenario running, ScenarioEntry entry, Address client, Draw draw, TimeSpan limit, CancellationToken stopped)
    {
        var load = running.Load ??= new ScenarioLoad(entry, running.Scenario, running.Plan.Parameters);
        var message = load.MessageOf(client.Node, draw);
        var command = (message as Invoke)?.Command ?? message;
        return load.Tell(client, message, await Submit(running, entry, draw.Role, command, Numbered, limit, stopped).ConfigureAwait(false));

        // The role reports under the number that the node gives the operation.
        object Numbered(long number) =>
            message is Invoke ? MessageFor(running, entry, new OperationRequest(draw.Role, number, command, limit))
            : draw.Seed is null ? message
            : load.MessageOf(client.Node, draw with { Number = number });
    }

    private static async Task<OperationResult> Submit(
        HostedScenario running, ScenarioEntry entry, string role, object command, Func<long, object> message, TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var result = await running.Operations.SubmitAsync(role, message, limit, stopped, reads: entry.Reads?.Invoke(command) == true).ConfigureAwait(false);
        running.Activity.Ended(command, result, began);
        return result.Outcome != Outcome.Ok && running.Trouble is { } trouble && !result.Reason.Contains(trouble, StringComparison.Ordinal)
            ? result with { Reason = $"{result.Reason} {trouble}" }
            : result;
    }

    private static object MessageFor(HostedScenario running, ScenarioEntry entry, OperationRequest request) =>
        entry.Invoke is { } wrap ? wrap(request)
        : running.Scenario.Placements.FirstOrDefault(placement => placement.Address == running.Role(request.Role)?.Address)?.Role.MessageFor(request)
            ?? request.Command;

    /// <summary>Looks at the role until its state tells how the operation ended.</summary>
    private static async Task<OperationAnswer> End(HostedRole role, Func<object, OperationAnswer?> final, Func<bool> isLate, CancellationToken stopped)
    {
        for (; ; await Task.Delay(Pause, stopped).ConfigureAwait(false))
        {
            if (role.DurableState is { } now && final(now) is { } answer)
            {
                return answer;
            }

            if (isLate())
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
