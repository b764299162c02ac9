namespace Own.Algorithm1;

/// <param name="Holds">The request for which this client holds the lock; null if it does not hold it.</param>
public sealed record ClientState(long? Holds) : IInMemory;

/// <summary>Takes the lock whenever its user asks.</summary>
public sealed class Client : IRole<ClientState, Message>, IServes<ClientState, Take, Message>
{
    private static readonly Timer Work = Timer.Between("work", TimeSpan.FromSeconds(1), TimeSpan.FromSeconds(2));

    public ClientState Boot(Turn<Message> turn) => new(Holds: null);

    public ClientState Serve(ClientState state, Invoke invoke, Take command, Turn<Message> turn)
    {
        turn.Tell(Server.Home, new Acquire(invoke.Operation));
        return state;
    }

    public ClientState Receive(ClientState state, Address sender, Message message, Turn<Message> turn)
    {
        if (message is not Granted(var request))
        {
            return state; // the other messages are for the server
        }

        turn.Answer(request, "granted");
        turn.Start(Work);
        return new(request);
    }

    public ClientState Expire(ClientState state, Timer timer, Turn<Message> turn)
    {
        turn.Tell(Server.Home, new Release(state.Holds!.Value));
        return new(Holds: null);
    }
}
