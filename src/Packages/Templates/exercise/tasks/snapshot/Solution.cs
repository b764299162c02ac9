static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

// A record for each kind of message. Add the fields and the kinds that you need.
abstract record Message;
record Coin(int Number) : Message;

record State(Set<int> Coins, long? Operation) : IInMemory, IPurse;

class Node(Seq<Address> nodes) : IRole<State, Message>, IServes<State, CoinCommand, Message>
{
    public State Boot(Turn<Message> turn) => new([nodes.ToList().IndexOf(turn.Self) + 1], null);

    public State Serve(State state, Invoke invoke, CoinCommand command, Turn<Message> turn)
    {
        if (command is CoinCommand.Give give)
        {
            // TODO: send one coin to give.To, if there is one, and answer.
            return state;
        }

        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        // TODO: begin a snapshot. Answer it later with a GlobalState.
        return state with { Operation = invoke.Operation };
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: coins, markers, and what the nodes report to n1.
        return state;
    }
}
