static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Prepare(long Ballot) : Message;
record Promise(long Ballot, Proposal? Last) : Message;
record Accept(Proposal Proposal) : Message;
record Accepted(long Ballot) : Message;

record Proposal(long Ballot, int Value);
record Disk(long Tried, long Promised, Proposal? Last);
record Attempt(long Operation, int Own, long Ballot, Proposal? Best, bool IsAccepting, Set<Address> Heard);
record State(Disk Disk, Attempt? Attempt, int? Chosen) : IOnDisk<Disk>;

class Node(Seq<Address> nodes) : IRole<State, Disk, Message>, IServes<State, Propose, Message>
{
    static readonly Timer Retry = Timer.Between("retry", TimeSpan.FromMilliseconds(200), TimeSpan.FromMilliseconds(600));

    public Disk EmptyDisk => new(0, 0, null);

    public State Boot(Disk disk, Turn<Message> turn) => new(disk, null, null);

    public State Serve(State state, Invoke invoke, Propose propose, Turn<Message> turn)
    {
        if (state.Chosen is { } chosen)
        {
            turn.Answer(invoke.Operation, chosen);
            return state;
        }

        if (state.Attempt is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        return Begin(state, invoke.Operation, propose.Value, turn);
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        switch (message)
        {
            case Prepare(var ballot) when ballot > state.Disk.Promised:
                turn.Tell(sender, new Promise(ballot, state.Disk.Last));
                return state with { Disk = state.Disk with { Promised = ballot } };
            case Accept(var proposal) when proposal.Ballot >= state.Disk.Promised:
                turn.Tell(sender, new Accepted(proposal.Ballot));
                return state with { Disk = state.Disk with { Promised = proposal.Ballot, Last = proposal } };
            case Promise(var ballot, var last) when state.Attempt is { IsAccepting: false } attempt && attempt.Ballot == ballot:
                var best = last?.Ballot > (attempt.Best?.Ballot ?? 0) ? last : attempt.Best;
                attempt = attempt with { Best = best, Heard = attempt.Heard.Add(sender) };
                if (attempt.Heard.Count > nodes.Count / 2)
                {
                    attempt = attempt with { Best = new(ballot, best?.Value ?? attempt.Own), IsAccepting = true, Heard = [] };
                    turn.Tell(nodes, new Accept(attempt.Best));
                }

                return state with { Attempt = attempt };
            case Accepted(var ballot) when state.Attempt is { IsAccepting: true } attempt && attempt.Ballot == ballot:
                attempt = attempt with { Heard = attempt.Heard.Add(sender) };
                if (attempt.Heard.Count <= nodes.Count / 2)
                {
                    return state with { Attempt = attempt };
                }

                turn.Answer(attempt.Operation, attempt.Best!.Value);
                turn.Cancel(Retry);
                return state with { Attempt = null, Chosen = attempt.Best.Value };
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn) => Begin(state, state.Attempt!.Operation, state.Attempt.Own, turn);

    // The last digit of a ballot is the number of its node.
    State Begin(State state, long operation, int value, Turn<Message> turn)
    {
        var ballot = (Math.Max(state.Disk.Tried, state.Disk.Promised) / 10 * 10) + 10 + nodes.ToList().IndexOf(turn.Self) + 1;
        turn.Tell(nodes, new Prepare(ballot));
        turn.Start(Retry);
        return state with { Disk = state.Disk with { Tried = ballot }, Attempt = new(operation, value, ballot, null, false, []) };
    }
}
