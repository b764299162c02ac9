static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

// A record for each kind of message. Add the fields and the kinds that you need.
abstract record Message;
record Request : Message;

record State(long? Operation, bool IsInside) : IInMemory, ICriticalSection;

class Node(Seq<Address> nodes) : IRole<State, Message>, IServes<State, Enter, Message>
{
    static readonly Timer Work = Timer.Fixed("work", TimeSpan.FromMilliseconds(20));

    Seq<Address> Nodes => nodes; // all three, including this one

    public State Boot(Turn<Message> turn) => new(null, false);

    public State Serve(State state, Invoke invoke, Enter enter, Turn<Message> turn)
    {
        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        // TODO: ask the others for permission.
        return state with { Operation = invoke.Operation };
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: give or withhold permission. With all permissions, set IsInside and start Work.
        return state;
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        // TODO: leave, and answer the operation.
        return state;
    }
}
