using ActorLab.Core;

namespace ActorLab.Algorithms.Leases;

/// <content>What users do with the lock.</content>
public partial class LockClient
{
    private const string DelayTimer = "delay";

    public LockClientState Serve(LockClientState state, Invoke invoke, LeaseCommand command, Turn<LeaseMessage> turn)
    {
        if (Refusal(state, command, turn.Self.Node) is { } refusal)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        var after = command switch
        {
            LeaseCommand.Acquire(var text) => state with { Request = new LockRequest(invoke.Operation, text) },
            LeaseCommand.Save save => BeginWrite(state, invoke.Operation, save, releases: false, turn),
            _ => Release(state, invoke.Operation, turn),
        };
        return Advance(state, after, turn);
    }

    private static string? Refusal(LockClientState state, LeaseCommand command, NodeId node) => command switch
    {
        LeaseCommand.Read => "Only the file server can read the file.",
        not LeaseCommand.Release when state.Pending is not null => $"{node} has a write in progress: try again when the file server has answered it.",
        LeaseCommand.Acquire when state.Phase != LockPhase.Idle => $"{node} already holds the lock or waits for it: lease release --node {node} ends that.",
        LeaseCommand.Save when !state.IsHolding => $"{node} does not hold the lock: lease acquire --node {node} takes it.",
        LeaseCommand.Release when state.Phase == LockPhase.Idle => $"{node} neither holds the lock nor waits for it.",
        _ => null,
    };

    private static LockClientState Release(LockClientState state, long operation, Turn<LeaseMessage> turn)
    {
        if (state.Request is { } request)
        {
            turn.Refuse(request.Operation, $"{turn.Self.Node} was told to stop waiting for the lock.");
        }

        turn.Answer(operation, "released");
        return state with { Request = null, IsHolding = false };
    }

    private static LockClientState EndWrite(LockClientState state, PendingWrite write, bool isAccepted, Turn<LeaseMessage> turn)
    {
        if (write.Operation is { } operation)
        {
            if (isAccepted)
            {
                turn.Answer(operation, $"written with token {write.Message.Token}");
            }
            else
            {
                turn.Refuse(operation, $"The file server rejected token {write.Message.Token}: a newer holder has written since.");
            }
        }

        return state with { Pending = null, IsHolding = state.IsHolding && isAccepted && !write.Releases };
    }

    private LockClientState Grant(LockClientState state, LockRequest request, Turn<LeaseMessage> turn)
    {
        state = state with { Request = null, IsHolding = true };
        if (request.Text is { } text)
        {
            return BeginWrite(state, request.Operation, new LeaseCommand.Save(text, TimeSpan.Zero), releases: true, turn);
        }

        turn.Answer(request.Operation, state.Known);
        return state;
    }

    /// <summary>The lease is valid now. Checking it again later would not help: a pause can always fall after the last check.</summary>
    private LockClientState BeginWrite(LockClientState state, long operation, LeaseCommand.Save save, bool releases, Turn<LeaseMessage> turn)
    {
        Invariant.Require(state.IsHolding, "only a holder begins a write");
        state = state with { Writes = state.Writes + 1 };
        var write = new PendingWrite(new LeaseMessage.Write(state.Known.Token, state.Writes, save.Text), operation, IsSent: false, releases);
        if (save.Delay <= TimeSpan.Zero)
        {
            return Send(state, write, turn);
        }

        turn.Start(Timer.Fixed(DelayTimer, save.Delay));
        turn.Answer(operation, $"the lease is valid: {turn.Self.Node} will write with token {state.Known.Token}, unless it restarts first");
        return state with { Pending = write with { Operation = null } };
    }

    private LockClientState Send(LockClientState state, PendingWrite write, Turn<LeaseMessage> turn)
    {
        turn.Tell(options.Files, write.Message);
        return state with { Pending = write with { IsSent = true } };
    }
}
