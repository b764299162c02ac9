using ActorLab.Core;
using static ActorLab.Algorithms.Raft.RaftMessage;

namespace ActorLab.Algorithms.Raft;

/// <summary>
/// An operator's requests. The server that is asked takes snapshots itself and forwards the rest to the leader.
/// <see cref="RaftState.Managing"/> holds the requests it has yet to answer. All of them are safe to repeat.
/// </summary>
internal sealed class Admin(RaftServer server, RaftOptions options)
{
    private readonly Timer _patience = Timer.Fixed("patience", options.ElectionTimeoutLatest * (3 * Learners.MaxRounds));

    public RaftState Take(RaftState state, long operation, RaftChange change, Turn<RaftMessage> turn)
    {
        if (operation > 0)
        {
            turn.Start(_patience);
            state = state with { Managing = state.Managing.Add(operation) };
        }

        if (change is RaftChange.TakeSnapshot)
        {
            return TakeSnapshot(state, operation, turn);
        }

        if (state.Role == ServerRole.Leader)
        {
            return Start(state, turn.Self, operation, change, turn);
        }

        if (state.LeaderId is { } leader)
        {
            turn.Tell(RaftServer.ServerOn(leader), new ManageFor(operation, change));
            return state;
        }

        var says = Configurations.IsOutside(state, turn.Self.Node)
            ? $"{turn.Self.Node} is not a member of the Raft cluster, and only members can do this: ask one, or start one."
            : $"{turn.Self.Node} has no leader: ask another node, or try again later.";
        return Finish(state, operation, ChangeOutcome.Failed, says, turn);
    }

    public RaftState TakeForwarded(RaftState state, Address asker, ManageFor request, Turn<RaftMessage> turn) =>
        state.Role == ServerRole.Leader
            ? Start(state, asker, request.Operation, request.Change, turn)
            : Answer(state, asker, request.Operation, ChangeOutcome.Failed, $"{turn.Self.Node} is no longer the leader: try again.", turn);

    /// <summary>Reports the outcome to the server that took the request, which may be this one.</summary>
    public static RaftState Answer(
        RaftState state, Address? asker, long operation, ChangeOutcome outcome, string says, Turn<RaftMessage> turn)
    {
        if (asker is { } other && other.Node != turn.Self.Node)
        {
            turn.Tell(other, new Managed(operation, outcome, says));
            return state;
        }

        return Finish(state, operation, outcome, says, turn);
    }

    /// <summary>Tells the user, at most once.</summary>
    public static RaftState Finish(RaftState state, long operation, ChangeOutcome outcome, string says, Turn<RaftMessage> turn)
    {
        turn.Note(says);
        if (!state.Managing.Contains(operation))
        {
            return state;
        }

        switch (outcome)
        {
            case ChangeOutcome.Failed:
                turn.Refuse(operation, says);
                break;
            case ChangeOutcome.Unknown:
                turn.Doubt(operation, says);
                break;
            default:
                turn.Answer(operation, new ChangeReply(outcome == ChangeOutcome.Refused, says));
                break;
        }

        return state with { Managing = state.Managing.Remove(operation) };
    }

    public static RaftState GiveUp(RaftState state, Turn<RaftMessage> turn)
    {
        foreach (var operation in state.Managing)
        {
            state = Finish(
                state, operation, ChangeOutcome.Unknown,
                "The leader did not answer in time, so it is unknown whether this took effect. Check raft status, or try again.", turn);
        }

        return state;
    }

    private RaftState TakeSnapshot(RaftState state, long operation, Turn<RaftMessage> turn)
    {
        var (node, index) = (turn.Self.Node, state.LastApplied);
        state = server.Modules.Pipeline.Flush(state, turn); // while the log still has the entries that were held back
        return index == state.Log.SnapshotIndex
            ? Finish(state, operation, ChangeOutcome.Done, $"The log of {node} is compacted through {index} already.", turn)
            : Finish(
                server.Modules.Compaction.CompactNow(state), operation, ChangeOutcome.Done,
                $"The log of {node} is compacted through {index}.", turn);
    }

    private RaftState Start(RaftState leader, Address asker, long operation, RaftChange change, Turn<RaftMessage> turn) => change switch
    {
        _ when Refusal(leader, change, turn.Self.Node) is { } reason =>
            Answer(leader, asker, operation, ChangeOutcome.Refused, reason, turn),
        RaftChange.Add(var node) => server.Modules.Membership.Add(leader, new OpenChange(asker, operation, node), turn),
        RaftChange.Remove(var node) => server.Modules.Membership.Remove(leader, new OpenChange(asker, operation, node), turn),
        RaftChange.Transfer(var to) =>
            server.Modules.Transfer.Start(leader, new Handover(to ?? LeadershipTransfer.Successor(leader), asker, operation), turn),
        _ => leader, // snapshots are never forwarded
    };

    /// <summary>Why a request is invalid; null if it is valid.</summary>
    private string? Refusal(RaftState leader, RaftChange change, NodeId self)
    {
        var (voters, all) = (leader.Voters, string.Join(", ", leader.Voters));
        return change switch
        {
            RaftChange.Add(var node) when voters.Contains(node) => $"{node} is already a member.",
            RaftChange.Add(var node) when !options.Servers.IsEmpty && !options.Servers.Contains(node) =>
                $"{node} has no server: the servers are {string.Join(", ", options.Servers)}.",
            RaftChange.Remove(var node) when !Configurations.Includes(leader, node) => $"{node} is not a member: the members are {all}.",
            RaftChange.Remove(var node) when voters.Remove(node).IsEmpty =>
                $"{node} is the last member and cannot be removed. Add another one first.",
            RaftChange.Transfer(null) when voters.Remove(self).IsEmpty => $"{self} is the only member: there is nobody to hand over to.",
            RaftChange.Transfer({ } to) when leader.Configuration.Learners.Contains(to) =>
                $"{to} is a learner: it can lead only after it has caught up and become a voter.",
            RaftChange.Transfer({ } to) when !voters.Contains(to) => $"{to} is not a member: the members are {all}.",
            _ => null,
        };
    }
}
