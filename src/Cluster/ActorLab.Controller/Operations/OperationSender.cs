using System.Diagnostics;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Controller;

/// <summary>Sends users' operations to the nodes, finds the leader for them, and explains why an answer is late.</summary>
public sealed class OperationSender(
    Supervisor supervisor, NodeSurvey survey, NodeClient client, ScenarioBoard board, FaultPlans faults, OperationLog operationLog)
{
    private static readonly TimeSpan ExplainAfter = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(20);

    /// <exception cref="CommandFailed">It may have written, and the node fell silent.</exception>
    /// <exception cref="NodeSilent">The node did not answer, and nothing is written.</exception>
    public async Task<NodeAnswer> Ask(UserOperation operation, string node, TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var request = OperationClient.RequestFor(operation.Scenario.Name, operation.Kind.Name, operation.Arguments, limit);
        var orderedCrash = supervisor.Lives.OrderedCrash(node);
        if (operation.IsForLeaders)
        {
            survey.KnownLeaders.ExpectChange(operation.Scenario.Name, limit);
        }

        try
        {
            var answer = NodeSurvey.Awaited(client.Operate(node, request, stopped), operation.MayWrite);
            await ExplainDelay(operation, node, answer, stopped).ConfigureAwait(false);
            return await answer.ConfigureAwait(false);
        }
        catch (CommandFailed e) when (Stopwatch.GetElapsedTime(began) < limit) // a node that is only slow reports it itself
        {
            operationLog.Unanswered(operation.Scenario.Name, node, operation.Kind.Name, e.Message);
            throw orderedCrash is null ? e
                : new CommandFailed($"{node} reached its crash point before it answered. It is unknown whether this took effect.");
        }
        finally
        {
            if (operation.IsForLeaders)
            {
                survey.KnownLeaders.Forget(operation.Scenario.Name);
            }
        }
    }

    /// <summary>
    /// Asks the last known leader. If there is none, or it surely did not do the operation, finds the current leader and asks that.
    /// </summary>
    /// <inheritdoc cref="Ask" path="/exception"/>
    public async Task<NodeAnswer> AskLeader(UserOperation operation, TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var first = await AskKnown(operation, limit, stopped).ConfigureAwait(false);
        // With little time left, another node would begin it and not tell the end.
        if (first is not null && (first.Status != NodeAnswer.SurelyNotDone || Stopwatch.GetElapsedTime(began) > limit / 2))
        {
            return first;
        }

        var (node, waited) = await LeaderOrFirst(operation, limit / 4, stopped).ConfigureAwait(false);
        var left = limit - (first is null ? waited : Stopwatch.GetElapsedTime(began));
        if (first is not null && (first.Node == node || left < OperationsApi.LeastLimit))
        {
            return first;
        }

        return await AskAndNote(operation, node, left < OperationsApi.LeastLimit ? OperationsApi.LeastLimit : left, stopped)
            .ConfigureAwait(false);
    }

    /// <summary>Ends with the answer, or once the user has been told which other operation this one waits for.</summary>
    public async Task ExplainWait(UserOperation operation, Task answer, CancellationToken stopped)
    {
        while (operation.Kind.WaitsFor is { } waitsFor && operation.Scenario.Status is { } status)
        {
            await answer.WaitAsync(ExplainAfter, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (answer.IsCompleted || stopped.IsCancellationRequested)
            {
                return;
            }

            var reports = survey.Reports(operation.Scenario.Name, status.Roles, stopped);
            await Task.WhenAny(answer, reports).ConfigureAwait(false); // A silent node must not delay the answer.
            if (!answer.IsCompleted && reports.IsCompletedSuccessfully
                && waitsFor(operation.Arguments.ToMap(pair => pair.Key, pair => pair.Value), await reports.ConfigureAwait(false))
                    is { } clause)
            {
                operation.Waiting?.Invoke(clause);
                return;
            }
        }
    }

    private IEnumerable<string> HostsOf(UserOperation operation) =>
        board.HostsOf(operation.Scenario.Name, operation.Kind.Role).Intersect(survey.Running);

    private async Task ExplainDelay(UserOperation operation, string node, Task answer, CancellationToken stopped)
    {
        if (operation.Waiting is null || operation.Scenario.Leading is null)
        {
            return;
        }

        await answer.WaitAsync(ExplainAfter, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted && MissingMajority(new NodeId(node), survey.Ids, survey.Running, faults.Current) is { } reason)
        {
            operation.Waiting(reason);
        }
    }

    /// <summary>Null if the node can exchange messages with a majority.</summary>
    internal static string? MissingMajority(NodeId node, Set<NodeId> all, IReadOnlyList<string> running, FaultPlan faults)
    {
        var missing = all.Where(other => !running.Contains(other.Name) || faults.IsCut(node, other) || faults.IsCut(other, node)).ToList();
        return missing.Count * 2 < all.Count ? null : $"waiting for a majority: {node} cannot reach {string.Join(", ", missing)}";
    }

    /// <summary>Null where no leader is known, or its process has just ended.</summary>
    private async Task<NodeAnswer?> AskKnown(UserOperation operation, TimeSpan limit, CancellationToken stopped)
    {
        if (operation.IsForLeaders || survey.KnownLeaders.Find(operation.Scenario.Name, survey.Mark) is not { } known
            || !HostsOf(operation).Contains(known))
        {
            return null;
        }

        try
        {
            return await AskAndNote(operation, known, limit, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e) when (e.NeverAsked)
        {
            return null;
        }
    }

    /// <summary>
    /// Picks the leader, or else the first running node that hosts the operation's role. Clients find the leader
    /// themselves, but not from a node that was removed from the members, whose role halted, or that is cut off. So after a user
    /// has unseated the leader, its successor is worth a short wait.
    /// </summary>
    private async Task<(string Node, TimeSpan Waited)> LeaderOrFirst(UserOperation operation, TimeSpan patience, CancellationToken stopped)
    {
        var leader = await survey.Leader(operation.Scenario.Name, stopped).ConfigureAwait(false);
        var began = Stopwatch.GetTimestamp();
        var waited = TimeSpan.Zero;
        while (leader is null && waited + Poll < patience && survey.KnownLeaders.IsChangeExpected(operation.Scenario.Name))
        {
            await Task.Delay(Poll, stopped).ConfigureAwait(false);
            leader = await survey.Leader(operation.Scenario.Name, stopped).ConfigureAwait(false);
            waited = Stopwatch.GetElapsedTime(began);
        }

        var hosts = HostsOf(operation).ToList();
        var node = leader is not null && hosts.Contains(leader.Node) ? leader.Node : hosts.FirstOrDefault() ?? survey.Asked(null);
        return (node, waited < patience ? waited : patience);
    }

    /// <summary>Notes whether the next operation can go to that node too: a write that is done was taken by most of the members.</summary>
    private async Task<NodeAnswer> AskAndNote(UserOperation operation, string node, TimeSpan limit, CancellationToken stopped)
    {
        var mark = survey.Mark;
        var mayLead = false;
        try
        {
            var answer = await Ask(operation, node, limit, stopped).ConfigureAwait(false);
            mayLead = answer.Status < 500;
            if (answer.Status == NodeAnswer.Done && operation.MayWrite && !operation.IsForLeaders && operation.Scenario.Leading is not null)
            {
                survey.KnownLeaders.Learn(operation.Scenario.Name, node, mark);
            }

            return answer;
        }
        finally
        {
            if (!mayLead)
            {
                survey.KnownLeaders.Forget(operation.Scenario.Name);
            }
        }
    }
}
