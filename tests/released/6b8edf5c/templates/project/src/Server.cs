namespace Own.Algorithm1;

public sealed record Waiter(Address Client, long Request);

/// <summary>The part of the server's state that survives a crash. The first client in the queue holds the lock.</summary>
public sealed record ServerDisk(Seq<Waiter> Queue);

public sealed record ServerState(ServerDisk Disk) : IOnDisk<ServerDisk>;

/// <summary>Grants the lock in the order of the requests. The host writes a changed disk before it sends that turn's messages.</summary>
public class Server : IRole<ServerState, ServerDisk, Message>
{
    public static readonly Address Home = Address.Parse("n1/server");

    public ServerDisk EmptyDisk => new([]);

    public virtual ServerState Boot(ServerDisk disk, Turn<Message> turn) => new(disk);

    public ServerState Receive(ServerState state, Address sender, Message message, Turn<Message> turn) => (message, state.Disk.Queue) switch
    {
        (Acquire(var request), []) => GrantFirst([new Waiter(sender, request)], turn),
        (Acquire(var request), var queue) => new(new ServerDisk(queue.Add(new Waiter(sender, request)))),
        (Release(var request), [var holder, ..] queue) when holder == new Waiter(sender, request) => GrantFirst(queue.Skip(1), turn),
        _ => state, // only the holder can release the lock
    };

    private static ServerState GrantFirst(Seq<Waiter> queue, Turn<Message> turn)
    {
        if (queue is [var first, ..])
        {
            turn.Tell(first.Client, new Granted(first.Request));
        }

        return new(new ServerDisk(queue));
    }
}
