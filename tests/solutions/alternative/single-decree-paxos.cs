// Ballots are pairs. A rejected proposer tries again at once, all nodes learn the value, and no user is refused.
static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Prepare(Ballot Ballot) : Message;
record Promise(Ballot Ballot, Proposal? Last) : Message;
record Accept(Proposal Proposal) : Message;
record Accepted(Proposal Proposal) : Message;
record Rejected(Ballot Ballot, int Round) : Message;
record Learn(int Value) : Message;

record Ballot(int Round, string Node)
{
    public bool IsBelow(Ballot other) => (Round, Node).CompareTo((other.Round, other.Node)) < 0;
}

record Proposal(Ballot Ballot, int Value);
record Disk(int Round, Ballot Promised, Proposal? Last, int? Chosen);
record Attempt(Ballot Ballot, int Value, Map<Address, Promise> Promises, Set<Address> Acceptors);
record State(Disk Disk, Attempt? Attempt, Seq<long> Waiting) : IOnDisk<Disk>;

class Node(Seq<Address> nodes) : IRole<State, Disk, Message>, IServes<State, Propose, Message>
{
    const int Majority = 2;

    static readonly Timer Retry = Timer.Between("retry", TimeSpan.FromMilliseconds(100), TimeSpan.FromMilliseconds(900));

    public Disk EmptyDisk => new(0, new(0, ""), null, null);

    public State Boot(Disk disk, Turn<Message> turn) => new(disk, null, []);

    public State Serve(State state, Invoke invoke, Propose propose, Turn<Message> turn)
    {
        state = state with { Waiting = state.Waiting.Add(invoke.Operation) };
        return state.Disk.Chosen is { } chosen ? Finish(state, chosen, turn)
            : state.Attempt is null ? Begin(state, state.Disk.Round + 1, propose.Value, turn)
            : state;
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        var disk = state.Disk;
        var attempt = state.Attempt;
        switch (message)
        {
            case Prepare(var ballot) when ballot.IsBelow(disk.Promised):
                turn.Tell(sender, new Rejected(ballot, disk.Promised.Round));
                return state;
            case Prepare(var ballot):
                turn.Tell(sender, new Promise(ballot, disk.Last));
                return state with { Disk = disk with { Promised = ballot } };
            case Accept(var proposal) when !proposal.Ballot.IsBelow(disk.Promised):
                turn.Tell(sender, new Accepted(proposal));
                return state with { Disk = disk with { Promised = proposal.Ballot, Last = proposal } };
            case Rejected(var ballot, var round) when ballot == attempt?.Ballot:
                return Begin(state, round + 1, attempt.Value, turn);
            case Promise promise when promise.Ballot == attempt?.Ballot && attempt.Promises.Count < Majority:
                var promises = attempt.Promises.Set(sender, promise);
                if (promises.Count == Majority)
                {
                    var best = promises.Values.Select(one => one.Last).OfType<Proposal>().MaxBy(one => (one.Ballot.Round, one.Ballot.Node));
                    turn.Tell(nodes, new Accept(new(attempt.Ballot, best?.Value ?? attempt.Value)));
                }

                return state with { Attempt = attempt with { Promises = promises } };
            case Accepted(var proposal) when proposal.Ballot == attempt?.Ballot:
                if (attempt.Acceptors.Add(sender) is { Count: < Majority } acceptors)
                {
                    return state with { Attempt = attempt with { Acceptors = acceptors } };
                }

                turn.Tell(nodes.Where(node => node != turn.Self), new Learn(proposal.Value));
                return Finish(state, proposal.Value, turn);
            case Learn(var value) when disk.Chosen is null:
                return Finish(state, value, turn);
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn) => Begin(state, state.Disk.Round + 1, state.Attempt!.Value, turn);

    State Begin(State state, int round, int value, Turn<Message> turn)
    {
        var ballot = new Ballot(round, turn.Self.Node.Name);
        turn.Tell(nodes, new Prepare(ballot));
        turn.Start(Retry);
        return state with { Disk = state.Disk with { Round = round }, Attempt = new(ballot, value, default, []) };
    }

    static State Finish(State state, int value, Turn<Message> turn)
    {
        foreach (var operation in state.Waiting)
        {
            turn.Answer(operation, value);
        }

        turn.Cancel(Retry);
        return new(state.Disk with { Chosen = value }, null, []);
    }
}
