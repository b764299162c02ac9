static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        self == nodes[0] ? RoleBinding.Of(new Coordinator(nodes.Skip(1))) : RoleBinding.Of(new Participant(nodes[0]));
}

abstract record Message;
record Voted(bool Yes) : Message;
record Decided(bool Commit) : Message;

record Log(bool? Commit);
record CoordinatorState(Log Disk, bool? Commit, Seq<Address> Prepared) : IOnDisk<Log>;
record ParticipantState(long? Operation, bool Yes) : IInMemory;

class Coordinator(Seq<Address> participants) : IRole<CoordinatorState, Log, Message>
{
    static readonly Timer GiveUp = Timer.Fixed("give up", TimeSpan.FromSeconds(1));

    public Log EmptyDisk => new((bool?)null);

    public CoordinatorState Boot(Log disk, Turn<Message> turn) => new(disk, disk.Commit, []);

    public CoordinatorState Receive(CoordinatorState state, Address sender, Message message, Turn<Message> turn)
    {
        if (state.Commit is { } commit)
        {
            turn.Tell(sender, new Decided(commit));
            return state;
        }

        if (message is Voted(false))
        {
            return Decide(state, false, turn);
        }

        if (state.Prepared.IsEmpty)
        {
            turn.Start(GiveUp);
        }

        state = state.Prepared.Contains(sender) ? state : state with { Prepared = state.Prepared.Add(sender) };
        return state.Prepared.Count == participants.Count ? Decide(state, true, turn) : state;
    }

    public CoordinatorState Expire(CoordinatorState state, Timer timer, Turn<Message> turn) => Decide(state, false, turn);

    CoordinatorState Decide(CoordinatorState state, bool commit, Turn<Message> turn)
    {
        turn.Cancel(GiveUp);
        turn.Tell(participants, new Decided(commit));
        return new(new Log(commit), commit, []);
    }
}

class Participant(Address coordinator) : IRole<ParticipantState, Message>, IServes<ParticipantState, Vote, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(500));

    public ParticipantState Boot(Turn<Message> turn) => new(null, false);

    public ParticipantState Serve(ParticipantState state, Invoke invoke, Vote vote, Turn<Message> turn)
    {
        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        return Ask(new(invoke.Operation, vote.Yes), turn);
    }

    public ParticipantState Receive(ParticipantState state, Address sender, Message message, Turn<Message> turn)
    {
        if (state.Operation is { } operation)
        {
            turn.Answer(operation, ((Decided)message).Commit);
            turn.Cancel(Retry);
        }

        return state with { Operation = null };
    }

    public ParticipantState Expire(ParticipantState state, Timer timer, Turn<Message> turn) => Ask(state, turn);

    ParticipantState Ask(ParticipantState state, Turn<Message> turn)
    {
        turn.Tell(coordinator, new Voted(state.Yes));
        turn.Start(Retry);
        return state;
    }
}
