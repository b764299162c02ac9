static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        self == nodes[0] ? RoleBinding.Of(new Sender(nodes[1])) : RoleBinding.Of(new Receiver());
}

// A record for each kind of message. Add the fields and the kinds that you need.
abstract record Message;
record Data(int Value) : Message;

record SenderState : IInMemory;
record ReceiverState(Seq<int> Delivered) : IInMemory, IInbox;

class Sender(Address receiver) : IRole<SenderState, Message>, IServes<SenderState, Send, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(200));

    Address Receiver => receiver;

    public SenderState Boot(Turn<Message> turn) => new();

    public SenderState Serve(SenderState state, Invoke invoke, Send send, Turn<Message> turn)
    {
        // TODO: get send.Value to n2, and remember invoke.Operation for the answer.
        return state;
    }

    public SenderState Receive(SenderState state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: answer the operation whose value has arrived.
        return state;
    }

    public SenderState Expire(SenderState state, Timer timer, Turn<Message> turn)
    {
        // TODO: a message or its reply may have been lost.
        return state;
    }
}

class Receiver : IRole<ReceiverState, Message>
{
    public ReceiverState Boot(Turn<Message> turn) => new([]);

    public ReceiverState Receive(ReceiverState state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: add each value to Delivered, once and in order.
        return state;
    }
}
