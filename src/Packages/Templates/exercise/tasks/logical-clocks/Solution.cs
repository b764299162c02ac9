static class Solution
{
    public static RoleBinding RoleAt(Address self, Seq<Address> nodes) => RoleBinding.Of(new Process());
}

// A record for each kind of message. Add the fields and the kinds that you need.
abstract record Message;
record Hello : Message;

// What survives a crash.
record Disk;
record State(Disk Disk, long Time) : IOnDisk<Disk>, ILogicalClock;

class Process : IRole<State, Disk, Message>, IServes<State, Notify, Message>
{
    public Disk EmptyDisk => new();

    public State Boot(Disk disk, Turn<Message> turn) => new(disk, 0);

    public State Serve(State state, Invoke invoke, Notify notify, Turn<Message> turn)
    {
        // TODO: sending is an event. Send a message to notify.To, and answer.
        return state;
    }

    public State Receive(State state, Address sender, Message message, Turn<Message> turn)
    {
        // TODO: receiving is an event too.
        return state;
    }
}
