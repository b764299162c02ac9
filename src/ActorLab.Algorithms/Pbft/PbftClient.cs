using ActorLab.Algorithms.KeyValue;
using ActorLab.Core;
using static ActorLab.Algorithms.Pbft.PbftMessage;

namespace ActorLab.Algorithms.Pbft;

/// <param name="Store">Its open operations, and the replies so far.</param>
/// <param name="Views">The highest view that each replica has replied in.</param>
public sealed record PbftClientState(WaryState Store, Map<NodeId, long> Views) : IOnDisk<ClientDisk>
{
    public ClientDisk Disk => Store.Disk;
}

/// <summary>
/// Section 4.1: signs a request and sends it to the primary, then to all replicas if the answer is late. The <see cref="WaryClient"/>
/// inside keeps time and waits for f + 1 equal replies.
/// </summary>
public class PbftClient : IRole<PbftClientState, ClientDisk, PbftMessage>, IServes<PbftClientState, KvCommand, PbftMessage>
{
    /// <summary>Replicas know a client by its key, so it never has to open a session.</summary>
    private const long Session = 1;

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

    public PbftClientState Serve(PbftClientState state, Invoke invoke, KvCommand command, Turn<PbftMessage> turn) => Run(
        state, [PbftGroup.ReplicaOn(_group.PrimaryOf(_group.CredibleView(state.Views.Values)))], turn,
        inner => _store.Serve(state.Store, invoke, command, inner));

    public PbftClientState Expire(PbftClientState state, Timer timer, Turn<PbftMessage> turn) =>
        Run(state, _group.Replicas, turn, inner => _store.Expire(state.Store, timer, inner));

    public PbftClientState Receive(PbftClientState state, Address sender, PbftMessage message, Turn<PbftMessage> turn)
    {
        if (message is not Reply reply || reply.Client != _keys.Node || !state.Store.Client.Writes.ContainsKey(reply.Timestamp) || !_keys.Verifies(reply))
        {
            return state; // late, forged, or meant for another client
        }

        var result = new StoreMessage.Reply(Session, reply.Timestamp, reply.Result);
        var views = state.Views.Set(reply.From, Math.Max(reply.View, state.Views.Find(reply.From)));
        return Run(state with { Views = views }, [], turn, inner => _store.Receive(state.Store, PbftGroup.ReplicaOn(reply.From), result, inner));
    }

    /// <summary>Takes a turn of the inner client, and sends each of its requests to these replicas.</summary>
    private PbftClientState Run(PbftClientState state, Seq<Address> replicas, Turn<PbftMessage> turn, Func<Turn<StoreMessage>, WaryState> handler)
    {
        var (store, effects) = turn.Nest(handler);
        foreach (var request in effects.OfType<Effect.Send>().Select(send => send.Message).OfType<StoreMessage.Request>().DistinctBy(one => one.Number))
        {
            turn.Tell(replicas, _keys.Sign(new Request(request.Number, request.FirstOutstanding, request.Command)));
        }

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

        return state with { Store = store };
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
