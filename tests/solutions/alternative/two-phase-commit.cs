// The coordinator polls for the votes and repeats its decision, for ever. Participants have no timer, and refuse no user.
static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) =>
        self == nodes[0] ? RoleBinding.Of(new Coordinator(nodes.Skip(1))) : RoleBinding.Of(new Participant());
}

abstract record Message;
record Prepare : Message;
record Voted(bool Yes) : Message;
record Decided(bool Commit) : Message;

record Log(bool? Commit);
record CoordinatorState(Log Disk, Map<Address, bool> Votes) : IOnDisk<Log>;
record Disk(bool? Vote);
record ParticipantState(Disk Disk, Seq<long> Waiting) : IOnDisk<Disk>;

class Coordinator(Seq<Address> participants) : IRole<CoordinatorState, Log, Message>
{
    static readonly Timer Poll = Timer.Fixed("poll", TimeSpan.FromMilliseconds(100));
    static readonly Timer Patience = Timer.Fixed("patience", TimeSpan.FromSeconds(5));

    public Log EmptyDisk => new(Commit: null);

    public CoordinatorState Boot(Log disk, Turn<Message> turn)
    {
        turn.Start(Patience);
        return Expire(new(disk, default), Poll, turn);
    }

    public CoordinatorState Receive(CoordinatorState state, Address sender, Message message, Turn<Message> turn)
    {
        state = state with { Votes = state.Votes.Set(sender, ((Voted)message).Yes) };
        return state.Votes.Count == participants.Count ? Decide(state, state.Votes.Values.All(yes => yes)) : state;
    }

    public CoordinatorState Expire(CoordinatorState state, Timer timer, Turn<Message> turn)
    {
        if (timer == Patience)
        {
            return Decide(state, false);
        }

        Message message = state.Disk.Commit is { } commit ? new Decided(commit) : new Prepare();
        turn.Tell(participants, message);
        turn.Start(Poll);
        return state;
    }

    static CoordinatorState Decide(CoordinatorState state, bool commit) => state with { Disk = new(state.Disk.Commit ?? commit) };
}

class Participant : IRole<ParticipantState, Disk, Message>, IServes<ParticipantState, Vote, Message>
{
    public Disk EmptyDisk => new(Vote: null);

    public ParticipantState Boot(Disk disk, Turn<Message> turn) => new(disk, []);

    public ParticipantState Serve(ParticipantState state, Invoke invoke, Vote vote, Turn<Message> turn) =>
        new(new(vote.Yes), state.Waiting.Add(invoke.Operation));

    public ParticipantState Receive(ParticipantState state, Address sender, Message message, Turn<Message> turn)
    {
        if (message is Decided(var commit))
        {
            foreach (var operation in state.Waiting)
            {
                turn.Answer(operation, commit);
            }

            return state with { Waiting = [] };
        }

        if (state.Disk.Vote is { } yes)
        {
            turn.Tell(sender, new Voted(yes));
        }

        return state;
    }
}
