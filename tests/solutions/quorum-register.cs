static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Query(long Operation) : Message;
record Found(long Operation, Copy Copy) : Message;
record Store(long Operation, Copy Copy) : Message;
record Stored(long Operation) : Message;

// The operation is part of the tag because a writer that crashes may pick the same counter again.
record Copy(long Counter, string Writer, long Operation, int Value)
{
    public bool IsAfter(Copy other) => (Counter, Writer, Operation).CompareTo((other.Counter, other.Writer, other.Operation)) > 0;
}

record Job(long Operation, int? Writes, bool IsStoring, Copy Best, Set<Address> Heard);
record State(Copy Disk, Job? Job) : IOnDisk<Copy>;

class Node(Seq<Address> nodes) : IRole<State, Copy, Message>, IServes<State, RegisterCommand, Message>
{
    static readonly Timer Retry = Timer.Fixed("retry", TimeSpan.FromMilliseconds(200));

    public Copy EmptyDisk => new(0, "", 0, 0);

    public State Boot(Copy disk, Turn<Message> turn) => new(disk, null);

    public State Serve(State state, Invoke invoke, RegisterCommand command, Turn<Message> turn)
    {
        if (state.Job is not null)
        {
            turn.Refuse(invoke.Operation, "Another operation is open.");
            return state;
        }

        var job = new Job(invoke.Operation, (command as RegisterCommand.Write)?.Value, false, EmptyDisk, []);
        return Ask(state with { Job = job }, turn);
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        switch (message)
        {
            case Query(var operation):
                turn.Tell(sender, new Found(operation, state.Disk));
                return state;
            case Store(var operation, var copy):
                turn.Tell(sender, new Stored(operation));
                return copy.IsAfter(state.Disk) ? state with { Disk = copy } : state;
            case Found(var operation, var copy) when state.Job is { IsStoring: false } job && job.Operation == operation:
                job = job with { Best = copy.IsAfter(job.Best) ? copy : job.Best, Heard = job.Heard.Add(sender) };
                if (job.Heard.Count <= nodes.Count / 2)
                {
                    return state with { Job = job };
                }

                var best = job.Writes is { } value ? new Copy(job.Best.Counter + 1, turn.Self.Node.Name, operation, value) : job.Best;
                return Ask(state with { Job = job with { IsStoring = true, Best = best, Heard = [] } }, turn);
            case Stored(var operation) when state.Job is { IsStoring: true } job && job.Operation == operation:
                job = job with { Heard = job.Heard.Add(sender) };
                return job.Heard.Count > nodes.Count / 2 ? Finish(state, job, turn) : state with { Job = job };
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn) => Ask(state, turn);

    State Ask(State state, Turn<Message> turn)
    {
        var job = state.Job!;
        turn.Tell(nodes.Except(job.Heard), job.IsStoring ? new Store(job.Operation, job.Best) : (Message)new Query(job.Operation));
        turn.Start(Retry);
        return state;
    }

    static State Finish(State state, Job job, Turn<Message> turn)
    {
        turn.Answer(job.Operation, job.Best.Value);
        turn.Cancel(Retry);
        return state with { Job = null };
    }
}
