static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node([.. nodes.Where(node => node != self)]));
}

abstract record Message;
record Request(long Number) : Message;
record Reply : Message;

record Wish(long Operation, long Number, Set<Address> Replied);
record State(long Highest, Wish? Wish, bool IsInside, Set<Address> Deferred) : IInMemory, ICriticalSection;

class Node(Seq<Address> others) : IRole<State, Message>, IServes<State, Enter, Message>
{
    static readonly Timer Work = Timer.Fixed("work", TimeSpan.FromMilliseconds(20));

    public State Boot(Turn<Message> turn) => new(0, null, false, []);

    public State Serve(State state, Invoke invoke, Enter enter, Turn<Message> turn)
    {
        if (state.Wish is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        turn.Tell(others, new Request(state.Highest + 1));
        return state with { Highest = state.Highest + 1, Wish = new(invoke.Operation, state.Highest + 1, []) };
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        if (message is Request(var number))
        {
            state = state with { Highest = Math.Max(state.Highest, number) };
            if (state.Wish is { } own && (own.Number, turn.Self).CompareTo((number, sender)) < 0)
            {
                return state with { Deferred = state.Deferred.Add(sender) };
            }

            turn.Tell(sender, new Reply());
            return state;
        }

        if (state.Wish is not { } wish || state.IsInside)
        {
            return state;
        }

        wish = wish with { Replied = wish.Replied.Add(sender) };
        var mayEnter = wish.Replied.Count == others.Count;
        if (mayEnter)
        {
            turn.Start(Work);
        }

        return state with { Wish = wish, IsInside = mayEnter };
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        turn.Tell(state.Deferred, new Reply());
        turn.Answer(state.Wish!.Operation, "done");
        return state with { Wish = null, IsInside = false, Deferred = [] };
    }
}
