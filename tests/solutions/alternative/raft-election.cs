// As in figure 2 of the paper, every request gets a reply, and a vote is granted again. One timer serves all three states.
static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message(long Term);
record RequestVote(long Term) : Message(Term);
record VoteReply(long Term, bool IsGranted) : Message(Term);
record Append(long Term) : Message(Term);
record AppendReply(long Term) : Message(Term);

record Disk(long Term, Address? VotedFor);

record State(Disk Disk, bool IsLeader, Address? Leader) : IOnDisk<Disk>, IElectionState
{
    public long Term => Disk.Term;
}

class Node(Seq<Address> nodes) : IRole<State, Disk, Message>, IServes<State, WhoLeads, Message>
{
    static readonly Timer Election = Timer.Between("tick", TimeSpan.FromMilliseconds(150), TimeSpan.FromMilliseconds(300));
    static readonly Timer Beat = Timer.Fixed("tick", TimeSpan.FromMilliseconds(30));

    public Disk EmptyDisk => new(0, null);

    public State Boot(Disk disk, Turn<Message> turn)
    {
        turn.Start(Election);
        return new(disk, false, null);
    }

    public State Serve(State state, Invoke invoke, WhoLeads question, Turn<Message> turn)
    {
        if (state.Leader is not { } leader)
        {
            turn.Refuse(invoke.Operation, "No leader is known.");
            return state;
        }

        turn.Answer(invoke.Operation, leader);
        return state;
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        state = message.Term > state.Term ? Boot(new(message.Term, null), turn) : state;
        var isCurrent = message.Term == state.Term;
        switch (message)
        {
            case RequestVote:
                var grants = isCurrent && (state.Disk.VotedFor ?? sender) == sender;
                turn.Tell(sender, new VoteReply(state.Term, grants));
                return grants ? state with { Disk = new(state.Term, sender) } : state;
            case VoteReply(_, true) when isCurrent && !state.IsLeader:
                return Expire(new(state.Disk, true, turn.Self), Beat, turn);
            case Append:
                turn.Tell(sender, new AppendReply(state.Term));
                return isCurrent ? Boot(state.Disk, turn) with { Leader = sender } : state;
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        var others = nodes.Where(node => node != turn.Self);
        if (state.IsLeader)
        {
            turn.Tell(others, new Append(state.Term));
            turn.Start(Beat);
            return state;
        }

        turn.Tell(others, new RequestVote(state.Term + 1));
        return Boot(new(state.Term + 1, turn.Self), turn);
    }
}
