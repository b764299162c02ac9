using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>An operation whose command is a <see cref="PlainCall"/>, with its index in the history.</summary>
public readonly record struct PlainOperation(int Place, HistoryOperation Operation)
{
    public PlainCall Call => (PlainCall)Operation.Command;

    public string F => Call.F;

    public Edn Value => PlainValue.Of(Call.Value);

    public Edn Reply => PlainValue.Of(Operation.Reply);

    public bool IsOk => Operation.Outcome == Outcome.Ok;

    public bool HasFailed => Operation.Outcome == Outcome.Failed;

    public long Start => Operation.InvokedAt;

    /// <summary>When it was acknowledged; never, if it was not.</summary>
    public long End => IsOk ? Operation.CompletedAt!.Value : long.MaxValue;

    public string Who => NameOf(Operation.Client);

    /// <summary>The answer of a read that returns a collection. Nil is an empty one.</summary>
    public Edn[] Elements => Reply switch
    {
        Edn.Vector vector => vector.Items,
        Edn.Nil => [],
        var other => throw Malformed($"the answer is {other.Brief()}, not a list"),
    };

    /// <summary>Jepsen's clients are bare numbers.</summary>
    public static string NameOf(Address client) =>
        SafeText.Shorten(string.IsNullOrEmpty(client.Role) ? $"process {client}" : $"{client}", 60);

    public UnjudgeableHistory Malformed(string what) => new(Place, $"The {SafeText.Shorten(F, 40)} by {Who} cannot be checked: {what}.");
}
