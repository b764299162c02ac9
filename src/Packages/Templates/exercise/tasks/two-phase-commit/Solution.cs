static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        self == nodes[0] ? RoleBinding.Of(new Coordinator(nodes.Skip(1))) : RoleBinding.Of(new Participant(nodes[0]));
}

// A record for each kind of message. Add the fields and the kinds that you need.
abstract record Message;
record Voted(bool Yes) : Message;

// What survives a crash of the coordinator.
record Log;
record CoordinatorState(Log Disk) : IOnDisk<Log>;
record ParticipantState(long? Operation) : IInMemory;

class Coordinator(Seq<Address> participants) : IRole<CoordinatorState, Log, Message>
{
    static readonly Timer Patience = Timer.Fixed("patience", TimeSpan.FromMilliseconds(1000));

    Seq<Address> Participants => participants;

    public Log EmptyDisk => new();

    public CoordinatorState Boot(Log disk, Turn<Message> turn) => new(disk);

    public CoordinatorState Receive(CoordinatorState state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: collect the votes, decide, and tell the participants.
        return state;
    }

    public CoordinatorState Expire(CoordinatorState state, Timer timer, Turn<Message> turn)
    {
        // TODO: a vote is missing.
        return state;
    }
}

class Participant(Address coordinator) : IRole<ParticipantState, Message>, IServes<ParticipantState, Vote, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(500));

    Address Coordinator => coordinator;

    public ParticipantState Boot(Turn<Message> turn) => new(null);

    public ParticipantState Serve(ParticipantState state, Invoke invoke, Vote vote, Turn<Message> turn)
    {
        if (state.Operation is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        // TODO: tell the coordinator.
        return state with { Operation = invoke.Operation };
    }

    public ParticipantState Receive(ParticipantState state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: answer the operation with the outcome: true or false.
        return state;
    }

    public ParticipantState Expire(ParticipantState state, Timer timer, Turn<Message> turn)
    {
        // TODO: the coordinator is silent. What may a participant do?
        return state;
    }
}
