using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Programs;

/// <summary>
/// Finds a transaction that writes a key and then reads a state from before that write. Elle minds this only at the stronger levels. At the
/// weak ones another transaction may write in between, so a read counts only if what it returned is certainly older.
/// </summary>
internal static class OwnWrites
{
    public const string Name = "Reads Own Writes";

    /// <returns>Null if no transaction read a key after writing it.</returns>
    public static Examined? Examine(History history)
    {
        var committed = history.Operations.Index().Where(one => one.Item.Outcome == Outcome.Ok).ToList();
        var writers = new Dictionary<(string Key, string? Value), HistoryOperation>();
        var judged = 0;
        foreach (var (place, operation) in committed.OrderBy(one => one.Item.CompletedAt))
        {
            var written = new Dictionary<string, TxnStep>();
            foreach (var step in ((Txn)operation.Reply!).Steps)
            {
                if (step.Kind != TxnStepKind.Read)
                {
                    written[step.Key] = step;
                    writers[(step.Key, step.Value)] = operation;
                }
                else if (written.TryGetValue(step.Key, out var write))
                {
                    judged++;
                    if (Misses(operation, write, step, writers.GetValueOrDefault((step.Key, step.Value))))
                    {
                        var sentence = $"Transaction {operation.Number} of {operation.Client} missed its own write: "
                            + $"it {write}, and then {step}.";
                        return Found(new(Name, VerdictKind.Violated, sentence, judged) { At = operation.CompletedAt, Proof = [place] });
                    }
                }
            }
        }

        var holds = $"None of {Counted.Of(judged, "read")} missed a write of its own transaction.";
        return judged == 0 ? null : Found(new(Name, VerdictKind.Holds, holds, judged));

        Examined Found(HistoryVerdict verdict) => new(verdict, history, null, ReportPart.Empty);
    }

    /// <summary>A write through another node can arrive at any time, so only one through the same node is known to be older.</summary>
    private static bool Misses(HistoryOperation reader, TxnStep write, TxnStep read, HistoryOperation? writer)
    {
        if (write.Kind == TxnStepKind.Append)
        {
            return !read.Elements.Contains(write.Value!);
        }

        var isOlder = read.Value is null || ReferenceEquals(writer, reader)
            || (writer?.Client.Node == reader.Client.Node && writer.CompletedAt < reader.InvokedAt);
        return read.Value != write.Value && isOlder;
    }
}
