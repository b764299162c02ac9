using System.Globalization;
using ActorLab.Core;
using static ActorLab.Algorithms.Quorum.QuorumMessage;

namespace ActorLab.Algorithms.Quorum;

/// <summary>
/// Runs the reads and writes of one node's users. Both first ask the replicas for their copies. A write then stores the next version
/// on W of them. A read returns the newest of R copies: if R + W > N, that includes every finished write. It may also be an unfinished
/// write that the next read misses, which is why Attiya, Bar-Noy and Dolev have the reader finish that write before it returns.
/// </summary>
/// <param name="ring">Where keys live.</param>
/// <param name="repairs">Whether a read updates the replicas that it finds behind.</param>
public class Coordinator(Ring ring, bool repairs)
    : IRole<CoordinatorState, CoordinatorDisk, QuorumMessage>, IServes<CoordinatorState, QuorumCommand, QuorumMessage>
{
    public const string RoleName = "coordinator";

    private const string Retry = "retry ";

    private static readonly TimeSpan RetryAfter = TimeSpan.FromMilliseconds(250);

    public CoordinatorDisk EmptyDisk { get; } = new(0);

    public bool KeepsTime => true;

    public static Address At(NodeId node) => new(node, RoleName);

    public CoordinatorState Boot(CoordinatorDisk disk, Turn<QuorumMessage> turn) => new(new CoordinatorDisk(disk.Life + 1), default);

    public CoordinatorState Serve(CoordinatorState state, Invoke invoke, QuorumCommand command, Turn<QuorumMessage> turn)
    {
        if (ring.Refusal(command.Level) is { } refusal)
        {
            turn.Refuse(invoke.Operation, refusal);
            return state;
        }

        var homes = ring.PreferenceList(command.Key).Take(ring.Replicas).ToMap(node => node, node => node);
        var request = new QuorumRequest(new RequestId(state.Disk.Life, invoke.Operation), command, homes, invoke.Limit);
        turn.Start(TimerOf(request));
        return Ask(state, request, turn);
    }

    public CoordinatorState Receive(CoordinatorState state, Address sender, QuorumMessage message, Turn<QuorumMessage> turn) => message switch
    {
        Holds(var id, var copy) when state.Awaiting(id, sender.Node) is { Phase: RequestPhase.Query or RequestPhase.Repair } request =>
            Advance(state, request.After(sender.Node, copy), turn),
        Stored(var id) when state.Awaiting(id, sender.Node) is { Phase: RequestPhase.Store or RequestPhase.Hint } request =>
            Advance(state, request with { Replied = request.Replied.Add(sender.Node) }, turn),
        _ => state, // A repeated reply, or one from a phase that is over.
    };

    public virtual CoordinatorState Expire(CoordinatorState state, Timer timer, Turn<QuorumMessage> turn)
    {
        var request = state.Open[long.Parse(timer.Name[Retry.Length..], CultureInfo.InvariantCulture)];
        if (request.Phase == RequestPhase.Repair)
        {
            return Close(state, request, turn);
        }

        if (request.Phase == RequestPhase.Hint)
        {
            // The user's limit no longer applies: this ends when no stand-in is left to ask.
            request = WithStandIns(request with { Retries = request.Retries + 1 }, turn);
            turn.Start(TimerOf(request));
            return AwaitSilentHomes(Ask(state, request, turn), request, turn);
        }

        if (request.Left <= RetryAfter)
        {
            GiveUp(request, turn);
            return Close(state, request, turn);
        }

        request = request with { Left = request.Left - RetryAfter, Retries = request.Retries + 1 };
        turn.Start(TimerOf(request));
        return Ask(state, request.Command.Level.Sloppy ? WithStandIns(request, turn) : request, turn);
    }

    protected virtual bool HasQuorum(QuorumRequest request) => request.Replied.Count >= request.Needed;

    /// <summary>If 2W > N, the newest of W copies is at least as new as every finished write.</summary>
    protected virtual VersionTag NextVersion(QuorumRequest request, NodeId self) => new(request.Newest.Version.Number + 1, self, request.Id);

    /// <summary>No write-back is needed if the replies show that W nodes hold the copy already.</summary>
    protected virtual bool MustWriteBack(QuorumRequest request) =>
        request.Command.Level.WriteBack && request.Newest != Copy.None && request.Replied.Count - request.Behind.Count < request.Command.Level.Write;

    /// <summary>A write that was sent to the replicas cannot be taken back.</summary>
    protected virtual bool MayHaveWritten(QuorumRequest request) => request is { IsWrite: true, Phase: RequestPhase.Store };

    private CoordinatorState Advance(CoordinatorState state, QuorumRequest request, Turn<QuorumMessage> turn)
    {
        switch (request.Phase)
        {
            case RequestPhase.Repair:
                return RepairThoseBehind(state, request, turn);
            case RequestPhase.Hint:
                return AwaitSilentHomes(state, request, turn);
            case var _ when !HasQuorum(request):
                return state.With(request);
            case RequestPhase.Query when request.IsWrite:
                var next = new Copy(NextVersion(request, turn.Self.Node), request.Command.Value);
                return Ask(state, request with { Phase = RequestPhase.Store, Newest = next, Replied = [], Behind = [] }, turn);
            case RequestPhase.Query when MustWriteBack(request):
                turn.Note($"writes back version {request.Newest.Version}");
                return Ask(state, request with { Phase = RequestPhase.Store, Replied = request.Replied.Except(request.Behind), Behind = [] }, turn);
            default:
                turn.Answer(request.Id.Operation, new QuorumReply(request.Newest, request.Replied, request.IsWrite));
                return request.Phase == RequestPhase.Store && request.Command.Level.Sloppy
                    ? AwaitSilentHomes(state, request with { Phase = RequestPhase.Hint, Left = null }, turn)
                    : repairs && request.Phase == RequestPhase.Query ? RepairThoseBehind(state, request, turn) : Close(state, request, turn);
        }
    }

    private static CoordinatorState Ask(CoordinatorState state, QuorumRequest request, Turn<QuorumMessage> turn)
    {
        Invariant.Require(request.Phase != RequestPhase.Repair, "an answered read asks nobody");
        var (id, key) = (request.Id, request.Command.Key);
        foreach (var (node, home) in request.Asked.Where(asked => !request.Replied.Contains(asked.Key)))
        {
            turn.Tell(Replica.At(node), request.Phase == RequestPhase.Query ? new Query(id, key) : new Store(id, key, request.Newest, home));
        }

        return state.With(request);
    }

    /// <summary>Dynamo, section 5. It happens after the answer, so it shortens the time of stale reads but does not prevent them.</summary>
    private static CoordinatorState RepairThoseBehind(CoordinatorState state, QuorumRequest request, Turn<QuorumMessage> turn)
    {
        turn.Tell(request.Behind.Where(node => request.Asked[node] == node).Select(Replica.At), new Repair(request.Command.Key, request.Newest));
        return request.Replied.Count == request.Asked.Count
            ? Close(state, request, turn)
            : state.With(request with { Phase = RequestPhase.Repair, Behind = [] });
    }

    /// <summary>Dynamo, section 4.6: each home for which nobody has replied gets the next node of the preference list.</summary>
    private QuorumRequest WithStandIns(QuorumRequest request, Turn<QuorumMessage> turn)
    {
        var asked = request.Asked;
        foreach (var (home, standIn) in request.SilentHomes.Zip(ring.PreferenceList(request.Command.Key).Skip(asked.Count)))
        {
            turn.Note($"{standIn} stands in for {home}");
            asked = asked.Set(standIn, home);
        }

        return request with { Asked = asked };
    }

    /// <summary>W replies answer the user, but Dynamo keeps N copies. Without this, a silent home is owed nothing when the others suffice.</summary>
    private CoordinatorState AwaitSilentHomes(CoordinatorState state, QuorumRequest request, Turn<QuorumMessage> turn) =>
        request.SilentHomes.IsEmpty || request.Asked.Count == ring.Nodes.Count ? Close(state, request, turn) : state.With(request);

    private void GiveUp(QuorumRequest request, Turn<QuorumMessage> turn)
    {
        var why = $"No quorum: {turn.Self.Node} needed {Counted.Of(request.Needed, "reply", "replies")} and got {request.Replied.Count}; "
            + $"{string.Join(", ", request.Asked.Keys.Except(request.Replied))} did not answer.";
        if (MayHaveWritten(request))
        {
            turn.Doubt(request.Id.Operation, why);
        }
        else
        {
            turn.Refuse(request.Id.Operation, request.IsWrite ? $"{why} Nothing was written." : why);
        }
    }

    private static CoordinatorState Close(CoordinatorState state, QuorumRequest request, Turn<QuorumMessage> turn)
    {
        turn.Cancel(TimerOf(request));
        return state with { Open = state.Open.Remove(request.Id.Operation) };
    }

    private static Timer TimerOf(QuorumRequest request) =>
        Timer.Fixed($"{Retry}{request.Id.Operation}", request.Left is { } left && left < RetryAfter ? left : RetryAfter);
}
