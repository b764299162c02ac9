static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

// The clock counts the broadcasts of each node that the sender had delivered, this one included.
record Message(Address Origin, int Value, Map<Address, int> Clock);

record State(Seq<int> Delivered, Map<Address, int> Clock, Seq<Message> Held) : IInMemory, IInbox;

class Node(Seq<Address> nodes) : IRole<State, Message>, IServes<State, Broadcast, Message>
{
    public State Boot(Turn<Message> turn) => new([], nodes.ToMap(node => node, _ => 0), []);

    public State Serve(State state, Invoke invoke, Broadcast broadcast, Turn<Message> turn)
    {
        var clock = state.Clock.Set(turn.Self, state.Clock[turn.Self] + 1);
        turn.Tell(nodes.Where(node => node != turn.Self), new Message(turn.Self, broadcast.Value, clock));
        turn.Answer(invoke.Operation, true);
        return state with { Delivered = state.Delivered.Add(broadcast.Value), Clock = clock };
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        state = state with { Held = state.Held.Add(message) };

        // Each delivery may release another message.
        foreach (var _ in state.Held)
        {
            state = DeliverOne(state);
        }

        return state;
    }

    State DeliverOne(State state)
    {
        var ready = state.Held.FirstOrDefault(held => IsReady(held, state.Clock));
        return ready is null ? state : new(
            state.Delivered.Add(ready.Value),
            state.Clock.Set(ready.Origin, ready.Clock[ready.Origin]),
            [.. state.Held.Where(held => held != ready)]);
    }

    bool IsReady(Message message, Map<Address, int> clock) =>
        nodes.All(node => node == message.Origin ? message.Clock[node] == clock[node] + 1 : message.Clock[node] <= clock[node]);
}
