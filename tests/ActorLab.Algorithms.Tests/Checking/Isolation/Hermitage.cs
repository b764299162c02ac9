using System.Text.Json.Nodes;
using ActorLab.Core;

namespace ActorLab.Tests.Isolation;

/// <summary>
/// Restates a schedule of Hermitage and its outcome as a history. A row becomes the list of its writers, since values repeat, and a
/// predicate read becomes a read of the rows that it returned.
/// </summary>
internal static class Hermitage
{
    public static History HistoryOf(JsonNode schedule, JsonNode outcome)
    {
        var initial = schedule["initial"]!.AsObject().ToDictionary(row => row.Key, row => (int)row.Value!);
        var steps = schedule["steps"]!.AsArray().Select((step, i) => (Number: $"{i}", Txn: $"{step!["t"]}", Op: $"{step["op"]}", Fields: step)).ToList();
        var writes = (
            from step in steps
            where step.Op == "write"
            let key = step.Fields["where"]!["key"]?.ToString() ?? initial.Single(row => row.Value == (int)step.Fields["where"]!["equals"]!).Key
            select (step.Number, step.Txn, Key: key, Value: (int?)step.Fields["set"] ?? initial[key] + (int)step.Fields["add"]!)).ToList();
        var transactions = steps.GroupBy(step => step.Txn).Select(txn => Operation(
            txn.Key, txn.Any(step => step.Op == "abort"), txn.SelectMany(step => writes.Where(write => write.Number == step.Number)
                .Select(write => TxnStep.Append(write.Key, write.Txn)).Concat(Reads(step.Number)))));
        return new History([.. transactions, Operation("final", aborts: false, Reads("final"))]);

        // A read has seen the writes up to its value. The final state has seen all, with its value last.
        IEnumerable<TxnStep> Reads(string step) =>
            from row in outcome[step]?.AsObject() ?? []
            let value = (int)row.Value!
            let ofRow = writes.Where(write => write.Key == row.Key)
            let seen = step == "final" ? ofRow.OrderBy(write => write.Value == value) : ofRow.Reverse().SkipWhile(write => write.Value != value).Reverse()
            select TxnStep.ReadList(row.Key, [.. seen.Select(write => write.Txn)]);
    }

    private static HistoryOperation Operation(string client, bool aborts, IEnumerable<TxnStep> steps)
    {
        var txn = new Txn([.. steps]);
        return new HistoryOperation(new Address(new NodeId(client), ""), 1, txn, 0, 1, aborts ? Outcome.Failed : Outcome.Ok, txn);
    }
}
