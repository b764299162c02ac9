static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        self == nodes[0] ? RoleBinding.Of(new Sender(nodes[1])) : RoleBinding.Of(new Receiver());
}

abstract record Message;
record Data(int Number, int Value) : Message;
record Ack(int Number) : Message;

record SenderState(int Acknowledged, Seq<(long Operation, int Value)> Queue) : IInMemory;
record ReceiverState(Seq<int> Delivered) : IInMemory, IInbox;

class Sender(Address receiver) : IRole<SenderState, Message>, IServes<SenderState, Send, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(200));

    public SenderState Boot(Turn<Message> turn) => new(0, []);

    public SenderState Serve(SenderState state, Invoke invoke, Send send, Turn<Message> turn)
    {
        state = state with { Queue = state.Queue.Add((invoke.Operation, send.Value)) };
        return state.Queue.Count == 1 ? Transmit(state, turn) : state;
    }

    public SenderState Receive(SenderState state, Address sender, Message message, Turn<Message> turn)
    {
        if (message is not Ack ack || state.Queue.IsEmpty || ack.Number != state.Acknowledged)
        {
            return state;
        }

        turn.Answer(state.Queue[0].Operation, "delivered");
        turn.Cancel(Retry);
        return Transmit(new(state.Acknowledged + 1, state.Queue.Skip(1)), turn);
    }

    public SenderState Expire(SenderState state, Timer timer, Turn<Message> turn) => Transmit(state, turn);

    SenderState Transmit(SenderState state, Turn<Message> turn)
    {
        if (!state.Queue.IsEmpty)
        {
            turn.Tell(receiver, new Data(state.Acknowledged, state.Queue[0].Value));
            turn.Start(Retry);
        }

        return state;
    }
}

class Receiver : IRole<ReceiverState, Message>
{
    public ReceiverState Boot(Turn<Message> turn) => new([]);

    public ReceiverState Receive(ReceiverState state, Address sender, Message message, Turn<Message> turn)
    {
        var data = (Data)message;
        var isNew = data.Number == state.Delivered.Count;
        turn.Tell(sender, new Ack(data.Number));
        return isNew ? new(state.Delivered.Add(data.Value)) : state;
    }
}
