static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        RoleBinding.Of(new Server([.. nodes.Where(node => node != self)]));
}

abstract record Message(long Term);
record RequestVote(long Term) : Message(Term);
record VoteGranted(long Term) : Message(Term);
record Heartbeat(long Term) : Message(Term);
record Outdated(long Term) : Message(Term);

enum Status { Follower, Candidate, Leader }

record Disk(long CurrentTerm, Address? VotedFor);

record State(Disk Disk, Status Status, Set<Address> Votes, Address? Leader) : IOnDisk<Disk>, IElectionState
{
    public long Term => Disk.CurrentTerm;

    public bool IsLeader => Status == Status.Leader;
}

class Server(Seq<Address> others) : IRole<State, Disk, Message>, IServes<State, WhoLeads, Message>
{
    static readonly Timer Election = Timer.Between("election", TimeSpan.FromMilliseconds(300), TimeSpan.FromMilliseconds(600));
    static readonly Timer Beat = Timer.Fixed("heartbeat", TimeSpan.FromMilliseconds(100));

    public Disk EmptyDisk => new(0, null);

    public State Boot(Disk disk, Turn<Message> turn) => Follow(disk, null, turn);

    public State Serve(State state, Invoke invoke, WhoLeads question, Turn<Message> turn)
    {
        if (state.Leader is { } leader)
        {
            turn.Answer(invoke.Operation, leader);
        }
        else
        {
            turn.Refuse(invoke.Operation, "No leader is known.");
        }

        return state;
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        state = message.Term > state.Term ? Follow(new(message.Term, null), null, turn) : state;
        switch (message)
        {
            case RequestVote when message.Term == state.Term && state.Disk.VotedFor is null:
                turn.Tell(sender, new VoteGranted(state.Term));
                return Follow(state.Disk with { VotedFor = sender }, state.Leader, turn);
            case VoteGranted when message.Term == state.Term && state.Status == Status.Candidate:
                state = state with { Votes = state.Votes.Add(sender) };
                return state.Votes.Count > (others.Count + 1) / 2 ? Lead(state, turn) : state;
            case Heartbeat when message.Term == state.Term:
                return Follow(state.Disk, sender, turn);
            case Heartbeat:
                turn.Tell(sender, new Outdated(state.Term));
                return state;
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        if (state.IsLeader)
        {
            return Lead(state, turn);
        }

        turn.Tell(others, new RequestVote(state.Term + 1));
        turn.Start(Election);
        return new(new(state.Term + 1, turn.Self), Status.Candidate, [turn.Self], null);
    }

    static State Follow(Disk disk, Address? leader, Turn<Message> turn)
    {
        turn.Cancel(Beat);
        turn.Start(Election);
        return new(disk, Status.Follower, [], leader);
    }

    State Lead(State state, Turn<Message> turn)
    {
        turn.Tell(others, new Heartbeat(state.Term));
        turn.Cancel(Election);
        turn.Start(Beat);
        return new(state.Disk, Status.Leader, [], turn.Self);
    }
}
