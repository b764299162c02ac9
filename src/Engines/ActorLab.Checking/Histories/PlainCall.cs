using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// A command in Jepsen's terms, for the <see cref="PlainJudges"/>. Its value, and the <see cref="HistoryOperation.Reply"/>, are plain
/// values:
/// null, a number, a string, a boolean, JSON, or a list or dictionary of those. As elements, 3 and "3" differ.
/// Values that were read from a file are opaque, and print as their text.
/// </summary>
/// <param name="F">The function, such as <c>add</c> or <c>read</c>.</param>
/// <param name="Key">Which of several objects; null if there is only one.</param>
/// <param name="Value">The argument.</param>
public sealed record PlainCall(string F, string? Key = null, object? Value = null)
{
    /// <summary>Marks a read made after the faults were healed and the system had time to settle: it may not be stale.</summary>
    public bool IsFinal { get; init; }

    /// <summary>The operation in a few words, such as <c>add 3</c> or <c>read: [1 2]</c>.</summary>
    public static string Describe(HistoryOperation operation)
    {
        const int MaxLetters = 120;
        var call = (PlainCall)operation.Command;
        var (value, reply) = (PlainValue.Of(call.Value), PlainValue.Of(operation.Reply));
        var asked = $"{(call.IsFinal ? "final " : "")}{call.F}{(call.Key is null ? "" : $" {call.Key}")}"
            + (value is Edn.Nil ? "" : $" {value.Brief(MaxLetters)}");
        return operation.Outcome switch
        {
            Outcome.Unknown => $"{asked}: unknown",
            Outcome.Failed => $"{asked}: failed",
            _ when value is not Edn.Nil && (reply is Edn.Nil || value.Id() == reply.Id()) => asked,
            _ => $"{asked}: {reply.Brief(MaxLetters)}",
        };
    }
}
