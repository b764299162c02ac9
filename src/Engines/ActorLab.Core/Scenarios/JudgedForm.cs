namespace ActorLab.Core;

/// <summary>
/// Operations as a guarantee's judge reads them, and the bytes in which their replies get from a node to a client in another process.
/// The guarantee says which type those bytes hold, so the sender never does.
/// </summary>
public abstract class JudgedForm
{
    /// <summary>The guarantee for a history whose operations are translated already.</summary>
    public abstract HistoryGuarantee Guarantee { get; }

    public static JudgedForm Of(HistoryGuarantee guarantee) =>
        guarantee is HistoryGuarantee.Linearizable machine ? machine.Accept(new Factory(machine)) : new OfTxns((HistoryGuarantee.Isolated)guarantee);

    /// <summary>An operation that the judge leaves out stays as it is.</summary>
    public abstract HistoryOperation Translate(HistoryOperation operation);

    /// <summary>Null for a reply that the judge does not read.</summary>
    public abstract byte[]? Write(object? translatedReply);

    public abstract object Read(byte[] reply);

    private abstract class Typed<TReply> : JudgedForm
        where TReply : notnull
    {
        public override byte[]? Write(object? translatedReply) => translatedReply is TReply reply ? Packed<TReply>.Write(reply) : null;

        public override object Read(byte[] reply) => Packed<TReply>.Read(reply);
    }

    private sealed class OfMachine<TReply>(HistoryGuarantee direct, Func<HistoryOperation, HistoryOperation>? translate) : Typed<TReply>
        where TReply : notnull
    {
        public override HistoryGuarantee Guarantee => direct;

        public override HistoryOperation Translate(HistoryOperation operation) => translate?.Invoke(operation) ?? operation;
    }

    private sealed class OfTxns(HistoryGuarantee.Isolated isolated) : Typed<Txn>
    {
        public override HistoryGuarantee Guarantee { get; } = new HistoryGuarantee.Isolated(isolated.Level)
        {
            Initial = isolated.Initial,
            TxnOf = operation => operation.Reply as Txn ?? operation.Command as Txn,
        };

        public override HistoryOperation Translate(HistoryOperation operation) =>
            isolated.TxnOf?.Invoke(operation) is { } txn ? operation with { Command = txn, Reply = operation.Reply is null ? null : txn } : operation;
    }

    private sealed class Factory(HistoryGuarantee.Linearizable guarantee) : HistoryGuarantee.Linearizable.IVisitor<JudgedForm>
    {
        public JudgedForm Visit<TState, TCommand, TReply>(IStateMachine<TState, TCommand, TReply> machine)
            where TState : notnull
            where TCommand : notnull
            where TReply : notnull => new OfMachine<TReply>(HistoryGuarantee.Linearizable.As(machine), guarantee.Translate);
    }
}
