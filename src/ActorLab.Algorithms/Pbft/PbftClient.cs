using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <param name="Store">Its open operations, and the replies so far.</param>
/// <param name="Views">The highest view that each replica has replied in.</param>
public sealed record PbftClientState(WaryState Store, Map<NodeId, long> Views) : IOnDisk<ClientDisk>
{
    public ClientDisk Disk => Store.Disk;

    /// <summary>Requests that it has not sent yet, unsigned.</summary>
    internal Seq<Request> Held { get; init; }

    /// <summary>The timestamp of the last request that it sent to the primary.</summary>
    internal long LastSent { get; init; }

    /// <summary>How many requests it wants to hold before it sends them, until the timer <c>gather</c> expires; otherwise 0.</summary>
    internal int Expected { get; init; }
}

/// <summary>
/// Section 4.1: signs a request and sends it to the primary, then to all replicas if the answer is late. The <see cref="WaryClient"/>
/// inside keeps time and waits for f + 1 equal replies. While its last request is open, it holds new ones until the next tick at most,
/// so that they share a signature and a message.
/// </summary>
public class PbftClient : IRole<PbftClientState, ClientDisk, PbftMessage>, IServes<PbftClientState, KvCommand, PbftMessage>
{
    /// <summary>Replicas know a client by its key, so it never has to open a session.</summary>
    private const long Session = 1;

    /// <summary>With fewer operations open, waiting for more requests would cost more time than it saves.</summary>
    private const int MinCrowd = 8;

    /// <summary>Users who just got their answers often ask again at once. If the held requests wait for theirs, they share a batch.</summary>
    private static readonly Timer Gather = Timer.Fixed("gather", TimeSpan.FromMilliseconds(10));

    private readonly PbftGroup _group;
    private readonly PbftKeys _keys;
    private readonly WaryClient _store;

    public PbftClient(PbftGroup group, PbftKeys keys)
    {
        var protocol = new StoreProtocol(PbftGroup.ReplicaOn) { EqualAnswers = group.F + 1, Servers = group.Replicas, OrdersReads = true };
        var options = ClientOptions.Default with { ResendTicks = (int)Math.Ceiling(group.Timeout / 2 / ClientOptions.Default.Tick) };
        (_group, _keys, _store) = (group, keys, new WaryClient(new(protocol, options), protocol));
    }

    public ClientDisk EmptyDisk => _store.EmptyDisk;

    public bool KeepsTime => true;

    /// <summary>Each start has its own range of timestamps, above all earlier ones.</summary>
    public PbftClientState Boot(ClientDisk disk, Turn<PbftMessage> turn)
    {
        var (store, _) = turn.Nest<StoreMessage, WaryState>(inner => _store.Boot(disk, inner));
        return new(store with { Client = store.Client with { Session = Session, NextWrite = (disk.Incarnation << 40) + 1 } }, default);
    }

    public PbftClientState Serve(PbftClientState state, Invoke invoke, KvCommand command, Turn<PbftMessage> turn)
    {
        (state, var requests) = Run(state, turn, inner => _store.Serve(state.Store, invoke, command, inner));
        return SendHeldIfDue(state with { Held = state.Held.AddRange(requests) }, turn);
    }

    public PbftClientState Expire(PbftClientState state, Timer timer, Turn<PbftMessage> turn)
    {
        if (timer.Name == Gather.Name)
        {
            return SendHeldIfDue(state with { Expected = 0 }, turn);
        }

        (state, var late) = Run(SendHeld(state, turn), turn, inner => _store.Expire(state.Store, timer, inner));
        Send(_group.Replicas, late, turn);
        return state;
    }

    public PbftClientState Receive(PbftClientState state, Address sender, PbftMessage message, Turn<PbftMessage> turn)
    {
        if (message is not Reply reply || reply.Client != _keys.Node || OpenResults(state, reply) is not [_, ..] results
            || !_keys.Verifies(reply))
        {
            return state; // late, forged, or meant for another client
        }

        var open = state.Store.Client.Writes.Count;
        var replica = PbftGroup.ReplicaOn(reply.From);
        var views = state.Views.Set(reply.From, Math.Max(reply.View, state.Views.Find(reply.From)));
        (state, _) = Run(state with { Views = views }, turn, inner =>
            results.Aggregate(state.Store, (store, result) => _store.Receive(store, replica, result, inner)));
        if (open >= MinCrowd && open > state.Store.Client.Writes.Count)
        {
            turn.Start(Gather);
            state = state with { Expected = open };
        }

        return SendHeldIfDue(state, turn);
    }

    private static Seq<StoreMessage.Reply> OpenResults(PbftClientState state, Reply reply) =>
    [
        .. reply.Others.Prepend((reply.Timestamp, reply.Result)).Where(one => state.Store.Client.Writes.ContainsKey(one.Timestamp))
            .Select(one => new StoreMessage.Reply(Session, one.Timestamp, one.Result)),
    ];

    private PbftClientState SendHeldIfDue(PbftClientState state, Turn<PbftMessage> turn)
    {
        var waits = state.Store.Client.Writes.ContainsKey(state.LastSent) || state.Held.Count < state.Expected;
        return waits && state.Held.Count < BundleSigner.MaxMessages ? state : SendHeld(state, turn);
    }

    private PbftClientState SendHeld(PbftClientState state, Turn<PbftMessage> turn)
    {
        if (state.Held.IsEmpty)
        {
            return state;
        }

        Send([PbftGroup.ReplicaOn(_group.PrimaryOf(_group.CredibleView(state.Views.Values)))], state.Held, turn);
        return state with { Held = [], Expected = 0, LastSent = state.Held.Last.Timestamp };
    }

    private void Send(Seq<Address> replicas, Seq<Request> requests, Turn<PbftMessage> turn)
    {
        foreach (var parcel in Parcels.Of(requests, BundleSigner.MaxMessages, request => KvStore.Instance.SizeOf(request.Operation)))
        {
            turn.Tell(replicas, Bundle.Of(_keys.SignTogether(parcel)));
        }
    }

    /// <summary>Takes a turn of the inner client, and returns the requests that it wants sent.</summary>
    private (PbftClientState State, Seq<Request> Requests) Run(
        PbftClientState state, Turn<PbftMessage> turn, Func<Turn<StoreMessage>, WaryState> handler)
    {
        var (store, effects) = turn.Nest(handler);
        var requests = effects.OfType<Effect.Send>().Select(send => send.Message).OfType<StoreMessage.Request>()
            .DistinctBy(one => one.Number).Select(one => new Request(one.Number, one.FirstOutstanding, one.Command));
        foreach (var effect in effects.Where(effect => effect is not Effect.Send))
        {
            if (effect is Effect.Report { Event: HistoryEvent.Completed { Outcome: Outcome.Unknown } late })
            {
                GiveUp(state.Store.Client.Writes.Values.First(open => open.Operation == late.Operation), turn);
            }
            else
            {
                turn.Pass(effect);
            }
        }

        return (state with { Store = store }, [.. requests]);
    }

    private void GiveUp(OpenOperation<KvCommand> open, Turn<PbftMessage> turn)
    {
        var why = $"{_keys.Node} did not get {Counted.Of(_group.F + 1, "reply", "matching replies")} in time: "
            + $"a request needs {_group.Quorum} of the {_group.Nodes.Count} replicas to work together.";
        if (KvOnCluster.Reads(open.Command))
        {
            turn.Refuse(open.Operation, why);
        }
        else
        {
            turn.Doubt(open.Operation, why);
        }
    }
}
