using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>A server of the replicated store: what is its own, whatever protocol it agrees by. <see cref="StoreServer"/> does the rest.</summary>
public interface IStoreServer<TState, TMessage> : IHears<TState, StoreMessage, TMessage>
    where TState : class
    where TMessage : class
{
    bool Leads(TState state);

    /// <summary>Who leads, as far as it knows.</summary>
    StoreMessage.LeaderIs LeaderKnownTo(TState state, Turn<TMessage> turn);

    /// <summary>Why a leader takes nothing more now, as a sentence; null when it does.</summary>
    string? WhyBusy(TState leader);

    /// <summary>Lets the servers agree on a command: only a leader is asked to.</summary>
    TState TakeCommand(TState leader, LogCommand command, Turn<TMessage> turn);

    TState TakeRead(TState state, Address client, StoreMessage.Read read, Turn<TMessage> turn);
}

/// <summary>What servers do with what clients say.</summary>
public static class StoreServer
{
    public static TState Take<TState, TMessage>(
        this IStoreServer<TState, TMessage> server, TState state, Address client, StoreMessage message, Turn<TMessage> turn)
        where TState : class
        where TMessage : class
    {
        switch (message)
        {
            case StoreMessage.Request request when !server.Leads(state):
                return server.SendAway(state, client, Access.Write, request.Number, turn);

            case StoreMessage.Request request
                when (server.WhyBusy(state) ?? Refusal(request.Command, asWrite: true, client.Node != turn.Self.Node)) is { } reason:
                turn.Tell(client, new StoreMessage.Refused(Access.Write, request.Number, reason));
                return state;

            case StoreMessage.Request request:
                return server.TakeCommand(state, request.From(client), turn);

            case StoreMessage.OpenSession when !server.Leads(state):
                return server.SendAway(state, client, Access.Write, 0, turn);

            case StoreMessage.OpenSession open when server.WhyBusy(state) is null: // else the client asks again
                return server.TakeCommand(state, new LogCommand.OpenSession(client, open.Nonce), turn);

            case StoreMessage.Read read when Refusal(read.Command, asWrite: false, client.Node != turn.Self.Node) is { } reason:
                turn.Tell(client, new StoreMessage.Refused(Access.Read, read.Number, reason));
                return state;

            case StoreMessage.Read read:
                return server.TakeRead(state, client, read, turn);

            case StoreMessage.FindLeader:
                turn.Tell(client, server.LeaderKnownTo(state, turn));
                return state;

            default: // what only clients hear
                return state;
        }
    }

    /// <summary>Tells a client that another leads.</summary>
    public static TState SendAway<TState, TMessage>(
        this IStoreServer<TState, TMessage> server, TState state, Address client, Access access, long number, Turn<TMessage> turn)
        where TState : class
        where TMessage : class
    {
        var (term, leader) = server.LeaderKnownTo(state, turn);
        turn.Tell(client, new StoreMessage.NotLeader(access, number, term, leader));
        return state;
    }

    /// <summary>A command from another node enters this one here. Those of its own client were checked when they entered.</summary>
    private static string? Refusal(KvCommand command, bool asWrite, bool isFromPeer) =>
        (isFromPeer ? KvLimits.Refusal(command) : null) ?? (asWrite, KvStore.Instance.AccessOf(command)) switch
        {
            (true, not Access.Write) => "This command only reads: ask for it as a read.",
            (false, Access.Write) => "This command writes: it needs a session.",
            _ => null,
        };
}
