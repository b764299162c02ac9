using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Algorithms.Transactions;
using ActorLab.Core;

namespace ActorLab.Algorithms.Spanner;

/// <summary>What users ask of a node.</summary>
public abstract record SpannerCommand
{
    /// <summary>A transaction that only reads needs neither locks nor votes.</summary>
    public static SpannerCommand For(TxCommand command) => command switch
    {
        TxCommand.Run run when run.Statements.All(statement => statement is Statement.Read) =>
            new ReadOnly([.. run.Statements.Cast<Statement.Read>()]),
        TxCommand.Run run => new ReadWrite(run with { Level = TxLevel.StrictSerializable }),
        TxCommand.Begin begin => new ReadWrite(begin with { Level = TxLevel.StrictSerializable }),
        _ => new ReadWrite(command),
    };

    /// <summary>Section 4.2.1: a whole transaction, or a step of a session.</summary>
    public sealed record ReadWrite(TxCommand Command) : SpannerCommand
    {
        public override string ToString() => $"{Command}";
    }

    /// <summary>Section 4.2.2: reads at one timestamp, which is the present unless the user chooses another.</summary>
    /// <param name="Reads">In their order.</param>
    /// <param name="At">A timestamp; 0 for none.</param>
    /// <param name="Ago">How long before the present, in microseconds.</param>
    public sealed record ReadOnly(Seq<Statement.Read> Reads, long At = 0, long Ago = 0) : SpannerCommand
    {
        public bool IsOfPresent => At == 0 && Ago == 0;

        public override string ToString() => string.Join("; ", Reads) + (IsOfPresent ? "" : " in the past");
    }

    /// <summary>Gives a group's keys from <paramref name="Key"/> on to a spare group.</summary>
    public sealed record Split(string Group, string Key) : SpannerCommand
    {
        public override string ToString() => $"split {Group} at {Key}";
    }

    /// <summary>Makes these nodes a group's members.</summary>
    public sealed record Move(string Group, Set<NodeId> Nodes) : SpannerCommand
    {
        public override string ToString() => $"move {Group} to {string.Join(',', Nodes)}";
    }
}

/// <param name="Summary">Such as <c>committed</c>.</param>
/// <param name="Rows">What the command's reads found, in their order.</param>
/// <param name="Transaction">Its name; that of the operation if no coordinator was involved.</param>
internal sealed record SpannerReply(string Summary, Seq<Row> Rows, TransactionId Transaction)
{
    /// <summary>The timestamp of its commit; 0 if it made none.</summary>
    public long CommittedAt { get; init; }

    /// <summary>The timestamp of a read-only transaction of the present; otherwise 0.</summary>
    public long ReadAt { get; init; }

    public TxReply AsTxReply() => new(Transaction, Summary, Rows);
}
