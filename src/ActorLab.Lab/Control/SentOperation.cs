using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>An operation with its arguments, for one of the nodes.</summary>
internal sealed class SentOperation(LabContext lab, LabScenario scenario, OperationKind kind, Dictionary<string, string> arguments)
{
    private static readonly TimeSpan ExplainAfter = TimeSpan.FromMilliseconds(500);
    private static readonly TimeSpan Poll = TimeSpan.FromMilliseconds(20);

    private readonly bool _mayWrite = MayWrite(scenario, kind, arguments);

    /// <summary>Such as a change of the members: afterwards another one may lead.</summary>
    private readonly bool _isForLeaders = kind.Role == scenario.Leading?.Role;

    /// <summary>Told why an answer is late, if the lab's faults explain it.</summary>
    public Action<string>? Waiting { get; init; }

    /// <exception cref="CommandFailed">It may have written, and the node fell silent.</exception>
    /// <exception cref="NodeSilent">The node did not answer, and nothing is written.</exception>
    public async Task<NodeAnswer> Ask(string node, TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var request = OperationClient.RequestFor(scenario.Name, kind.Name, arguments, limit);
        var orderedCrash = lab.Supervisor.Lives.OrderedCrash(node);
        if (_isForLeaders)
        {
            lab.KnownLeaders.ExpectChange(scenario.Name, limit);
        }

        try
        {
            var answer = NodeSurvey.Awaited(lab.Nodes.Operate(node, request, stopped), _mayWrite);
            await ExplainDelay(node, answer, stopped).ConfigureAwait(false);
            return await answer.ConfigureAwait(false);
        }
        catch (CommandFailed e) when (Stopwatch.GetElapsedTime(began) < limit) // a node that is only slow reports it itself
        {
            lab.Live.Operations.Unanswered(scenario.Name, node, kind.Name, e.Message);
            throw orderedCrash is null ? e : new CommandFailed($"{node} reached its crash point before it answered. It is unknown whether this took effect.");
        }
        finally
        {
            if (_isForLeaders)
            {
                lab.KnownLeaders.Forget(scenario.Name);
            }
        }
    }

    /// <summary>
    /// Asks the node that is known to lead. Where none is, or that one surely did not do it, every node is asked who leads, and then the
    /// leader.
    /// </summary>
    /// <inheritdoc cref="Ask" path="/exception"/>
    public async Task<NodeAnswer> AskLeader(TimeSpan limit, CancellationToken stopped)
    {
        var began = Stopwatch.GetTimestamp();
        var first = await AskKnown(limit, stopped).ConfigureAwait(false);
        // With little time left, another node would begin it and not tell the end.
        if (first is not null && (first.Status != NodeAnswer.SurelyNotDone || Stopwatch.GetElapsedTime(began) > limit / 2))
        {
            return first;
        }

        var (node, waited) = await LeaderOrFirst(limit / 4, stopped).ConfigureAwait(false);
        return first is null ? await AskAndNote(node, limit - waited, stopped).ConfigureAwait(false)
            : first.Node == node ? first
            : await AskAndNote(node, limit - Stopwatch.GetElapsedTime(began), stopped).ConfigureAwait(false);
    }

    /// <summary>Ends with the answer, or once <see cref="Waiting"/> has been told which other operation this one waits for.</summary>
    public async Task ExplainWait(Task answer, CancellationToken stopped)
    {
        while (kind.WaitsFor is { } waitsFor && scenario.Status is { } status)
        {
            await answer.WaitAsync(ExplainAfter, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            if (answer.IsCompleted || stopped.IsCancellationRequested)
            {
                return;
            }

            var reports = lab.Reports(scenario.Name, status.Roles, stopped);
            await Task.WhenAny(answer, reports).ConfigureAwait(false); // A silent node must not delay the answer.
            if (!answer.IsCompleted && reports.IsCompletedSuccessfully
                && waitsFor(arguments.ToMap(pair => pair.Key, pair => pair.Value), await reports.ConfigureAwait(false)) is { } clause)
            {
                Waiting?.Invoke(clause);
                return;
            }
        }
    }

    private IEnumerable<string> Hosts => lab.Board.HostsOf(scenario.Name, kind.Role).Intersect(lab.Running);

    private async Task ExplainDelay(string node, Task answer, CancellationToken stopped)
    {
        if (Waiting is null || scenario.Leading is null)
        {
            return;
        }

        await answer.WaitAsync(ExplainAfter, stopped).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
        if (!answer.IsCompleted && MissingMajority(new NodeId(node), lab.Ids, lab.Running, lab.Faults.Current) is { } reason)
        {
            Waiting(reason);
        }
    }

    /// <summary>Null if the node can exchange messages with a majority.</summary>
    internal static string? MissingMajority(NodeId node, Set<NodeId> all, IReadOnlyList<string> running, FaultPlan faults)
    {
        var missing = all.Where(other => !running.Contains(other.Name) || faults.IsCut(node, other) || faults.IsCut(other, node)).ToList();
        return missing.Count * 2 < all.Count ? null : $"waiting for a majority: {node} cannot reach {string.Join(", ", missing)}";
    }

    /// <summary>Null where no leader is known, or its process has just ended.</summary>
    private async Task<NodeAnswer?> AskKnown(TimeSpan limit, CancellationToken stopped)
    {
        if (_isForLeaders || lab.KnownLeaders.Find(scenario.Name, lab.Mark) is not { } known || !Hosts.Contains(known))
        {
            return null;
        }

        try
        {
            return await AskAndNote(known, limit, stopped).ConfigureAwait(false);
        }
        catch (NodeSilent e) when (e.NeverAsked)
        {
            return null;
        }
    }

    /// <summary>
    /// Of the nodes that run and host the role that takes the operation the leader, or else the first. Clients find the leader
    /// themselves, but not from a node that was removed from the members, whose role halted, or that is cut off. So after a user
    /// has unseated the leader, its successor is worth a short wait.
    /// </summary>
    private async Task<(string Node, TimeSpan Waited)> LeaderOrFirst(TimeSpan patience, CancellationToken stopped)
    {
        var leader = await lab.Leader(scenario.Name, stopped).ConfigureAwait(false);
        var (began, waited) = (Stopwatch.GetTimestamp(), TimeSpan.Zero);
        while (leader is null && waited + Poll < patience && lab.KnownLeaders.IsChangeExpected(scenario.Name))
        {
            await Task.Delay(Poll, stopped).ConfigureAwait(false);
            leader = await lab.Leader(scenario.Name, stopped).ConfigureAwait(false);
            waited = Stopwatch.GetElapsedTime(began);
        }

        var hosts = Hosts.ToList();
        var node = leader is not null && hosts.Contains(leader.Node) ? leader.Node : hosts.FirstOrDefault() ?? lab.Asked(null);
        return (node, waited < patience ? waited : patience);
    }

    /// <summary>Notes whether the next operation can go to that node too: a write that is done was taken by most of the members.</summary>
    private async Task<NodeAnswer> AskAndNote(string node, TimeSpan limit, CancellationToken stopped)
    {
        var (mark, mayLead) = (lab.Mark, false);
        try
        {
            var answer = await Ask(node, limit, stopped).ConfigureAwait(false);
            mayLead = answer.Status < 500;
            if (answer.Status == NodeAnswer.Done && _mayWrite && !_isForLeaders && scenario.Leading is not null)
            {
                lab.KnownLeaders.Learn(scenario.Name, node, mark);
            }

            return answer;
        }
        finally
        {
            if (!mayLead)
            {
                lab.KnownLeaders.Forget(scenario.Name);
            }
        }
    }

    private static bool MayWrite(LabScenario scenario, OperationKind kind, Dictionary<string, string> arguments)
    {
        try
        {
            return scenario.Reads?.Invoke(kind.Build(arguments.ToMap(pair => pair.Key, pair => pair.Value))) != true;
        }
        catch (FormatException)
        {
            return false; // the node would have refused it
        }
    }
}
