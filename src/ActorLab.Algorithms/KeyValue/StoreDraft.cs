using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>
/// Applies a series of log entries to a <see cref="ReplicatedStore"/> without building the stores in between. A server that restarts
/// applies its whole log in one turn.
/// </summary>
internal ref struct StoreDraft(ReplicatedStore store, int maxSessions, ReplicatedStore.Lookup lookup)
{
    private KvDraft _machine = new(store.Machine);
    private SessionDraft<KvReply> _sessions = new(store.Sessions);

    /// <summary>Applies an entry. Returns the answer for its <see cref="LogCommand.Asker"/>, if there is one and it is wanted.</summary>
    public StoreMessage? Apply(LogCommand command, long index, bool wantsAnswer)
    {
        switch (command)
        {
            case LogCommand.Operation operation:
                var (status, reply) = ApplyOnce(operation, index);
                return !wantsAnswer || status == RequestStatus.Acknowledged ? null
                    : status == RequestStatus.NoSession ? new StoreMessage.SessionExpired(operation.Session)
                    : new StoreMessage.Reply(operation.Session, operation.Number, reply!);
            case LogCommand.OpenSession open:
                _sessions.Open(index, maxSessions);
                return wantsAnswer ? new StoreMessage.SessionOpened(open.Nonce, index) : null;
            default: // no-ops and configurations do not concern the store
                return null;
        }
    }

    public ReplicatedStore ToStore() => new(_machine.ToState(), _sessions.ToTable());

    /// <summary>A command that was retried is answered from the session, and not applied again.</summary>
    private (RequestStatus Status, KvReply? Reply) ApplyOnce(LogCommand.Operation operation, long index)
    {
        if (SessionlessClient.IsClientId(operation.Session) && !_sessions.Table.Sessions.ContainsKey(operation.Session))
        {
            _sessions.Open(operation.Session, maxSessions);
        }

        var (status, reply) = lookup(_sessions.Table, operation);
        if (status == RequestStatus.New)
        {
            reply = _machine.Apply(operation.Command);
            _sessions.Keep(operation.Session, operation.Number, operation.FirstOutstanding, reply, index);
        }

        return (status, reply);
    }
}
