// Operations run side by side. A node uses its own copy directly, so one reply makes a majority. Its timer never stops.
static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Node(nodes));
}

abstract record Message;
record Get(long Operation) : Message;
record Got(long Operation, Copy Copy) : Message;
record Put(long Operation, Copy Copy) : Message;
record Done(long Operation) : Message;

record Copy(long Counter, string Writer, int Value);
record Job(int? Writes, Message Request);
record State(Copy Disk, Map<long, Job> Jobs) : IOnDisk<Copy>;

class Node(Seq<Address> nodes) : IRole<State, Copy, Message>, IServes<State, RegisterCommand, Message>
{
    static readonly Timer Tick = Timer.Fixed("tick", TimeSpan.FromMilliseconds(50));

    public Copy EmptyDisk => new(0, "", 0);

    public State Boot(Copy disk, Turn<Message> turn) => Expire(new(disk, default), Tick, turn);

    public State Serve(State state, Invoke invoke, RegisterCommand command, Turn<Message> turn) =>
        Ask(state, invoke.Operation, new((command as RegisterCommand.Write)?.Value, new Get(invoke.Operation)), turn);

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        switch (message)
        {
            case Get(var operation):
                turn.Tell(sender, new Got(operation, state.Disk));
                return state;
            case Put(var operation, var copy):
                turn.Tell(sender, new Done(operation));
                return state with { Disk = Later(state.Disk, copy) };
            case Got(var operation, var copy) when state.Jobs.Find(operation) is { Request: Get } job:
                var latest = Later(state.Disk, copy);
                var next = job.Writes is { } value ? new(latest.Counter + 1, turn.Self.Node.Name, value) : latest;
                return Ask(state with { Disk = next }, operation, job with { Request = new Put(operation, next) }, turn);
            case Done(var operation) when state.Jobs.Find(operation) is { Request: Put put }:
                turn.Answer(operation, put.Copy.Value);
                return state with { Jobs = state.Jobs.Remove(operation) };
            default:
                return state;
        }
    }

    public State Expire(State state, Timer timer, Turn<Message> turn)
    {
        turn.Start(Tick);
        return state.Jobs.Aggregate(state, (before, job) => Ask(before, job.Key, job.Value, turn));
    }

    State Ask(State state, long operation, Job job, Turn<Message> turn)
    {
        turn.Tell(nodes.Where(node => node != turn.Self), job.Request);
        return state with { Jobs = state.Jobs.Set(operation, job) };
    }

    static Copy Later(Copy one, Copy other) => (one.Counter, one.Writer).CompareTo((other.Counter, other.Writer)) < 0 ? other : one;
}
