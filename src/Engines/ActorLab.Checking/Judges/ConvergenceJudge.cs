using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// Replicas of any data type. A replica is the node of a client, and whatever is not a <c>read</c> or a <c>get</c> is a write. Each
/// replica's
/// last read counts if it is final, or, in a history without final reads, if it began after the last write.
/// </summary>
internal sealed class ConvergenceJudge() : PlainJudge("convergence", "After the last write, the last reads of all replicas agree.")
{
    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("last-reads", "disagree");
        var hasFinal = operations.Exists(one => IsRead(one) && one.Call.IsFinal);
        var writes = operations.FindAll(one => !IsRead(one) && !one.HasFailed);
        if (!writes.Exists(write => write.IsOk))
        {
            return; // Replicas that nobody wrote to agree for free.
        }

        var lastWrite = writes.MaxBy(write => write.Operation.CompletedAt ?? write.Start);
        var quietFrom = lastWrite.Operation.CompletedAt ?? lastWrite.Start;
        var asked = operations.FindAll(one => IsRead(one) && one.Start > quietFrom && (one.Call.IsFinal || !hasFinal));
        var isSet = writes.Exists(write => write.F is "add" or "broadcast" or "remove");
        var last = asked.Where(read => read.IsOk).GroupBy(NodeOf).Select(node => node.Last()).OrderBy(read => read.End).ToList();
        var camps = last.GroupBy(read => IdOf(read.Reply, isSet)).OrderByDescending(camp => camp.Count()).ToList();
        findings.Count("last-reads", last.Count);
        findings.Judged(last.Count > 1 ? last.Count : 0);
        if (camps is [var most, var next, ..])
        {
            var (usual, odd) = (most.First(), next.First());
            findings.Count("disagree", last.Count - most.Count());
            findings.Fault(
                odd.End >= usual.End ? odd : usual, $"The replicas differ after the last write: {Difference(odd, usual, isSet)}.",
                lastWrite, usual, odd);
        }
        else if (hasFinal && asked.Select(NodeOf).Except(last.Select(NodeOf)).ToList() is [var mute, ..])
        {
            findings.Doubt(
                $"The final read of {SafeText.Shorten(mute.Name, 60)} was not answered, so it is not known whether all replicas agree.");
        }
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) =>
        ($"The replicas agree in {Counted.Of(findings["last-reads"], "last read")}.",
            "No two replicas were read after an acknowledged write and all others");

    private static bool IsRead(PlainOperation operation) => operation.F is "read" or "get";

    private static NodeId NodeOf(PlainOperation operation) => operation.Operation.Client.Node;

    private static PlainId IdOf(Edn value, bool isSet) => isSet && value is Edn.Vector { Items: var items }
        ? new Edn.Vector([.. items.DistinctBy(item => item.Id()).OrderBy(item => item.Text, StringComparer.Ordinal)]).Id()
        : value.Id();

    /// <summary>Two long sets look alike when they are abridged, so an element is named that only one has.</summary>
    private static string Difference(PlainOperation one, PlainOperation other, bool isSet)
    {
        return (isSet ? Extra(one, other) ?? Extra(other, one) : null)
            ?? $"{one.Who} read {one.Reply.Brief()}, and {other.Who} read {other.Reply.Brief()}";

        static string? Extra(PlainOperation has, PlainOperation lacks) => (has.Reply, lacks.Reply) is (Edn.Vector more, Edn.Vector fewer)
            && more.Items.ExceptBy(fewer.Items.Select(item => item.Id()), item => item.Id()).FirstOrDefault() is { } extra
            ? $"the last read by {has.Who} shows {extra.Brief()}, and that by {lacks.Who} does not"
            : null;
    }
}
