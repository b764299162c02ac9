using System.Globalization;
using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// A client that opens no session and sends each write once. A write that gets no reply ends as unknown. Requests still carry the
/// client's id and a serial number, because the network may deliver them twice.
/// </summary>
internal sealed class SessionlessClient(StoreProtocol protocol, ClientOptions options)
    : IRole<ClientState<KvCommand>, ClientDisk, StoreMessage>, IServes<ClientState<KvCommand>, KvCommand, StoreMessage>
{
    private const int IdsPerStart = 100;

    private readonly Client<KvCommand, KvReply, StoreMessage> _client = new(protocol, options);

    public ClientDisk EmptyDisk => _client.EmptyDisk;

    public byte OperationTag => StoreClient.Tag;

    public bool KeepsTime => true;

    /// <summary>A session's id is an index of the log, so negative ids are free for these clients.</summary>
    public static bool IsClientId(long session) => session < 0;

    public ClientState<KvCommand> Boot(ClientDisk disk, Turn<StoreMessage> turn)
    {
        var state = _client.Boot(disk, turn);
        var node = int.Parse(turn.Self.Node.Name[1..], CultureInfo.InvariantCulture);
        return state with { Session = -((state.Disk.Incarnation * IdsPerStart) + node) };
    }

    public ClientState<KvCommand> Serve(ClientState<KvCommand> state, Invoke invoke, KvCommand command, Turn<StoreMessage> turn) =>
        _client.Serve(state, invoke, command, turn);

    public ClientState<KvCommand> Receive(ClientState<KvCommand> state, Address sender, StoreMessage message, Turn<StoreMessage> turn)
    {
        if (message is StoreMessage.Reply)
        {
            return _client.Receive(state, sender, message, turn);
        }

        // News of another leader makes the usual client resend its writes, so it sees only those that were never sent.
        var unsent = state.Writes.Where(write => !write.Value.EverSent).ToMap(write => write.Key, write => write.Value);
        var after = _client.Receive(state with { Writes = unsent }, sender, message, turn);
        return after with { Writes = state.Writes.SetAll(after.Writes) };
    }

    public ClientState<KvCommand> Expire(ClientState<KvCommand> state, Timer timer, Turn<StoreMessage> turn)
    {
        var writes = state.Writes;
        foreach (var (number, write) in state.Writes.Where(write => write.Value.EverSent))
        {
            writes = writes.Set(number, write with { TicksSinceSent = 0 }); // never due for a retry
        }

        return _client.Expire(state with { Writes = writes }, timer, turn);
    }
}
