using ActorLab.Algorithms.AtomicCommit;
using ActorLab.Core;

namespace ActorLab.Algorithms.Transactions;

/// <summary>What users ask of a node.</summary>
public abstract record TxCommand
{
    /// <summary>Opens a named session, whose statements come one at a time.</summary>
    public sealed record Begin(string Session, TxLevel Level) : TxCommand
    {
        public override string ToString() => $"{Session}: begin {Level.Name()}";
    }

    public sealed record Execute(string Session, Statement Statement) : TxCommand
    {
        public override string ToString() => $"{Session}: {Statement}";
    }

    /// <summary>A whole transaction, which commits after its last statement.</summary>
    public sealed record Run(TxLevel Level, Seq<Statement> Statements) : TxCommand
    {
        public override string ToString() => string.Join("; ", Statements);
    }
}

public abstract record Statement
{
    public sealed record Read(KeySpan Keys) : Statement
    {
        public override string ToString() => Keys == KeySpan.All ? "scan" : $"{(Keys.IsOneKey ? "read" : "scan")} {Keys}";
    }

    public abstract record Change(string Key) : Statement;

    /// <summary>A null value deletes the key.</summary>
    public sealed record Write(string Key, string? Value) : Change(Key)
    {
        public override string ToString() => Value is null ? $"delete {Key}" : $"write {Key} {Value}";
    }

    /// <summary>Adds to a number while holding its lock. A missing key counts as 0.</summary>
    public sealed record Add(string Key, int Amount) : Change(Key)
    {
        public override string ToString() => $"add {Key} {Amount}";
    }

    public sealed record Commit : Statement
    {
        public override string ToString() => "commit";
    }

    public sealed record Abort : Statement
    {
        public override string ToString() => "abort";
    }

    /// <summary>One range's part of a commit. Users cannot ask for it.</summary>
    public sealed record Prepare(VoteRequest<Work> Request) : Statement
    {
        public override string ToString() => "prepare";
    }
}

/// <summary>A key as a read found it; the value is null if the key does not exist.</summary>
public sealed record Row(string Key, string? Value)
{
    public override string ToString() => $"{Key} = {Value ?? "nil"}";
}

/// <param name="Transaction">Whose reply.</param>
/// <param name="Summary">Such as <c>committed</c>.</param>
/// <param name="Rows">What the command's reads found, in their order.</param>
public sealed record TxReply(TransactionId Transaction, string Summary, Seq<Row> Rows);
