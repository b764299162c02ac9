static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Process());
}

abstract record Message;
record Hello(long Timestamp) : Message;

record Disk(long Time);
record State(Disk Disk, long Time) : IOnDisk<Disk>, ILogicalClock;

class Process : IRole<State, Disk, Message>, IServes<State, Notify, Message>
{
    public Disk EmptyDisk => new(0);

    public State Boot(Disk disk, Turn<Message> turn) => new(disk, disk.Time);

    public State Serve(State state, Invoke invoke, Notify notify, Turn<Message> turn)
    {
        var time = state.Time + 1;
        turn.Tell(notify.To, new Hello(time));
        turn.Answer(invoke.Operation, time);
        return new(new Disk(time), time);
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        var later = Math.Max(state.Time, ((Hello)message).Timestamp) + 1;
        return new(new Disk(later), later);
    }
}
