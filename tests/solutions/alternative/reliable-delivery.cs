// Go-back-N: all open values are in flight at once, and an acknowledgement counts all that were delivered.
static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Data(int Number, int Value) : Message;
record Ack(int Count) : Message;

record State(int Next, Seq<(long Operation, Data Data)> Open, Seq<int> Delivered) : IInMemory, IInbox;

class Node(Seq<Address> nodes) : IRole<State, Message>, IServes<State, Send, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(50));

    public State Boot(Turn<Message> turn) => new(0, [], []);

    public State Serve(State state, Invoke invoke, Send send, Turn<Message> turn) =>
        Expire(state with { Next = state.Next + 1, Open = state.Open.Add((invoke.Operation, new(state.Next, send.Value))) }, Retry, turn);

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        if (message is Data data)
        {
            var delivered = data.Number == state.Delivered.Count ? state.Delivered.Add(data.Value) : state.Delivered;
            turn.Tell(sender, new Ack(delivered.Count));
            return state with { Delivered = delivered };
        }

        foreach (var done in state.Open.Where(open => open.Data.Number < ((Ack)message).Count))
        {
            turn.Answer(done.Operation, "delivered");
            state = state with { Open = state.Open.Skip(1) };
        }

        return state;
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        foreach (var open in state.Open)
        {
            turn.Tell(nodes[1], open.Data);
            turn.Start(Retry);
        }

        return state;
    }
}
