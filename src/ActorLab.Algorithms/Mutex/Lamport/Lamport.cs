using ActorLab.Core;
using MemoryPack;

namespace ActorLab.Algorithms.Mutex;

/// <summary>What a process of Lamport's algorithm keeps.</summary>
/// <param name="Clock">Its logical clock.</param>
/// <param name="Ours">Its own request, until it leaves.</param>
/// <param name="Queue">The requests of the others.</param>
/// <param name="Unheard">Who has not yet sent a message stamped later than its own request.</param>
[MemoryPackable]
public sealed partial record LamportDatabase(long Clock, Stamp? Ours, Set<Stamp> Queue, Set<NodeId> Unheard) : Database
{
    public override long Number() => Ours?.Time ?? 0;

    public override Set<NodeId> WaitsFor() => Unheard.Union(Queue.Where(request => request < Ours).Select(request => request.Node));

    public override Set<NodeId> Defers() => Queue.Where(request => request > Ours).Select(request => request.Node).ToSet();
}

/// <summary>
/// Lamport 1978. Every process keeps a copy of the queue of requests, ordered by timestamp. A process enters when its request is first
/// and everyone else has sent it something later: links keep order, so no earlier request can still be on its way. An entry takes
/// 3(n - 1) messages.
/// </summary>
public class Lamport(MutexOptions options) : MutexProcess(options, new LamportDatabase(0, null, [], []))
{
    /// <summary>Rule 1.</summary>
    protected override MutexState Request(MutexState state, Turn<MutexMessage> turn)
    {
        Invariant.Require(Of(state).Ours is null, "a process has one request at a time");
        var now = Of(state).Clock + 1;
        turn.Tell(Others.Select(At), new MutexMessage.Request(now));
        return TryEnter(state.With(Of(state) with { Clock = now, Ours = new Stamp(now, turn.Self.Node), Unheard = Others }), turn);
    }

    protected override MutexState Hear(MutexState state, NodeId sender, MutexMessage message, Turn<MutexMessage> turn)
    {
        var after = message switch
        {
            MutexMessage.Request(var time) => Enqueue(Witness(Of(state), sender, time), new Stamp(time, sender), turn),
            MutexMessage.Ack(var time) => Witness(Of(state), sender, time),
            MutexMessage.Release(var time) => Dequeue(Witness(Of(state), sender, time), sender),
            _ => Of(state), // The other messages belong to other algorithms.
        };
        return TryEnter(state.With(after), turn);
    }

    /// <summary>Rule 3.</summary>
    protected override MutexState Release(MutexState state, Turn<MutexMessage> turn)
    {
        var now = Of(state).Clock + 1;
        turn.Tell(Others.Select(At), new MutexMessage.Release(now));
        return state.With(Of(state) with { Clock = now, Ours = null });
    }

    /// <summary>Rule 4.</summary>
    protected virtual LamportDatabase Dequeue(LamportDatabase known, NodeId sender) =>
        known with { Queue = known.Queue.Where(request => request.Node != sender).ToSet() };

    /// <summary>Rule 5.</summary>
    protected virtual bool MayEnter(LamportDatabase known) => known.WaitsFor().IsEmpty;

    private static LamportDatabase Of(MutexState state) => (LamportDatabase)state.Disk.Requests;

    /// <summary>Rule 2.</summary>
    private static LamportDatabase Enqueue(LamportDatabase known, Stamp request, Turn<MutexMessage> turn)
    {
        turn.Tell(At(request.Node), new MutexMessage.Ack(known.Clock));
        return known with { Queue = known.Queue.Add(request) };
    }

    /// <summary>IR2: the clock moves past every timestamp it sees. Any later message counts for rule 5, not only an ACK.</summary>
    private static LamportDatabase Witness(LamportDatabase known, NodeId sender, long time) => known with
    {
        Clock = Math.Max(known.Clock, time) + 1,
        Unheard = time > known.Number() ? known.Unheard.Remove(sender) : known.Unheard,
    };

    private MutexState TryEnter(MutexState state, Turn<MutexMessage> turn) =>
        state.Disk.Phase == Phase.Waiting && MayEnter(Of(state)) ? Enter(state, turn) : state;
}
