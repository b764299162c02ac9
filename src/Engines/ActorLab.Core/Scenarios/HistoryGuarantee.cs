namespace ActorLab.Core;

/// <summary>What an algorithm promises about the histories of its clients. The lab picks the judge accordingly.</summary>
public abstract class HistoryGuarantee
{
    private HistoryGuarantee()
    {
    }

    /// <summary>
    /// Linearizability: clients see a single state machine that runs one command at a time. Commands of other types are ignored.
    /// </summary>
    public abstract class Linearizable : HistoryGuarantee
    {
        /// <summary>Receives the state machine with its types.</summary>
        public interface IVisitor<out TResult>
        {
            TResult Visit<TState, TCommand, TReply>(IStateMachine<TState, TCommand, TReply> machine)
                where TState : notnull
                where TCommand : notnull
                where TReply : notnull;
        }

        /// <summary>Rewrites an operation into the machine's commands and replies; null if clients use those already.</summary>
        public Func<HistoryOperation, HistoryOperation>? Translate { get; private init; }

        public static Linearizable As<TState, TCommand, TReply>(
            IStateMachine<TState, TCommand, TReply> machine, Func<HistoryOperation, HistoryOperation>? translate = null)
            where TState : notnull
            where TCommand : notnull
            where TReply : notnull => new Typed<TState, TCommand, TReply>(machine) { Translate = translate };

        public abstract TResult Accept<TResult>(IVisitor<TResult> visitor);

        private sealed class Typed<TState, TCommand, TReply>(IStateMachine<TState, TCommand, TReply> machine) : Linearizable
            where TState : notnull
            where TCommand : notnull
            where TReply : notnull
        {
            public override TResult Accept<TResult>(IVisitor<TResult> visitor) => visitor.Visit(machine);
        }
    }

    /// <summary>Each operation is a transaction, and together they satisfy an isolation level.</summary>
    public sealed class Isolated(IsolationLevel level) : HistoryGuarantee
    {
        public IsolationLevel Level => level;

        /// <summary>The registers that have a value before the first write.</summary>
        public Map<string, string> Initial { get; init; }

        /// <summary>
        /// Needed unless commands and replies are <see cref="Txn"/> themselves. Gives the steps of an operation, or null to leave it out.
        /// Without a reply, the steps must include every write that the operation may have made.
        /// </summary>
        public Func<HistoryOperation, Txn?>? TxnOf { get; init; }
    }
}
