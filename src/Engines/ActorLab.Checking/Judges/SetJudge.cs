using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// A set that only grows. An element is known from its acknowledgement, or from the end of the first read that shows it. A read that begins
/// later
/// and lacks it is stale. If that read is a final one, or the last of a history without final reads, the element is lost.
/// </summary>
internal sealed class SetJudge() : PlainJudge(
    "set", "Every acknowledged element is in the final reads, and no read shows an element that was never added.",
    "add", "broadcast", "read", "remove")
{
    private static readonly (string Name, double Share)[] Quantiles = [("median", 0.5), ("p95", 0.95), ("p99", 0.99), ("max", 1)];

    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("attempted", "acknowledged", "stable", "lost", "stale", "never-read", "never-added", "doubled", "reads");
        var elements = Added(operations, findings);

        // Latest first: an element's unbroken run of reads then ends at the last read that lacks it.
        var reads = operations.FindAll(one => one is { F: "read", IsOk: true });
        reads.Reverse();
        var hasFinal = !findings.Options.LastReadDecides && operations.Exists(one => one is { F: "read", Call.IsFinal: true });
        var deciding = hasFinal ? reads.FindAll(read => read.Call.IsFinal) : [.. reads.Take(1)];
        var arePacked = reads.TrueForAll(read => read.Operation.Reply is PackedSet);
        var decided = 0;
        foreach (var (number, read) in reads.Index())
        {
            var place = decided < deciding.Count && deciding[decided].Place == read.Place ? decided++ : -1;
            foreach (var item in arePacked ? PackOf(read).Others : read.Elements)
            {
                See(elements, item, read, findings)?.ShownBy(read, number, place);
            }
        }

        if (arePacked)
        {
            SeePacked(elements, reads, deciding, findings);
        }

        // If no final read succeeded, the last read is from before the replicas had time to settle.
        var finals = operations.FindAll(one => one is { F: "read", Call.IsFinal: true });
        PlainOperation? failedFinal = finals.Count > 0 && !finals.Exists(read => read.IsOk) ? finals[^1] : null;
        var stable = findings["stable"];
        foreach (var element in elements.Values)
        {
            Classify(element, reads, deciding, failedFinal, findings);
        }

        findings.Count("reads", reads.Count);
        findings.Judged(findings["stable"] > stable || elements.Values.Any(element => element.IsWrong) ? reads.Count : 0);
        if (failedFinal is not null && !findings.Options.UnconfirmedBreaks)
        {
            findings.Doubt("No final read was answered, so it is not known whether elements were lost.");
        }
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings)
    {
        if (findings is { Options.HasTimes: true, Latencies: { Count: > 0 } latencies })
        {
            latencies.Sort();
            foreach (var (name, share) in Quantiles)
            {
                findings.Count($"stable-ms-{name}", latencies[Math.Min((int)(latencies.Count * share), latencies.Count - 1)] / 1000.0);
            }
        }

        var stale = findings["stale"] > 0 ? $", and {findings["stale"]:N0} showed up late" : "";
        return (
            $"{Counted.Of(findings["reads"], "read")} of {Counted.Of(findings["stable"], "element")}: "
                + $"none was lost or came from nowhere{stale}.",
            "No read shows an element or follows an acknowledged one");
    }

    private static Dictionary<PlainId, SetElement> Added(List<PlainOperation> operations, PlainFindings findings)
    {
        var elements = new Dictionary<PlainId, SetElement>();
        foreach (var add in operations.Where(one => one.F != "read"))
        {
            var value = add.F == "remove"
                ? throw add.Malformed("this checker is for sets that only grow; convergence compares the replicas of any set")
                : add.Value is Edn.Nil ? throw add.Malformed("it has no value")
                : add.Value;
            var element = elements.GetValueOrDefault(value.Id()) ?? (elements[value.Id()] = new SetElement(value));
            element.Add = element.Add is { HasFailed: false } earlier ? earlier : add;
            element.KnownBy = add.End < element.KnownAt ? add : element.KnownBy;
            findings.Count("attempted");
            findings.Count("acknowledged", add.IsOk ? 1 : 0);
        }

        return elements;
    }

    private static PackedSet PackOf(PlainOperation read) => (PackedSet)read.Operation.Reply!;

    /// <summary>Of all reads, only four say anything about an element. They are found for 64 elements at a time.</summary>
    private static void SeePacked(
        Dictionary<PlainId, SetElement> elements, List<PlainOperation> reads, List<PlainOperation> deciding, PlainFindings findings)
    {
        var (byEnd, size) = (reads.OrderBy(read => read.End).ToList(), reads.Select(read => PackOf(read).Size).Append(0).Max());
        var (earliest, latest) = (First(byEnd, shows: true), First(reads, shows: true));
        var (run, decidingRun) = (First(reads, shows: false), First(deciding, shows: false));
        for (var i = 0; i < size; i++)
        {
            if (earliest[i] < reads.Count && See(elements, new Edn.Whole(i), byEnd[earliest[i]], findings) is { } element)
            {
                element.ShownBy(byEnd[earliest[i]], reads[latest[i]], run[i], decidingRun[i]);
            }
        }

        foreach (var read in byEnd)
        {
            if (PackOf(read).Doubled is { } twice && elements.GetValueOrDefault(new PlainId(twice, null)) is { } element)
            {
                element.DoubledBy ??= read;
            }
        }

        int[] First(List<PlainOperation> among, bool shows) => PackedSet.FirstThat(shows, among.ConvertAll(PackOf), size);
    }

    /// <summary>The element that a read shows; null if it cannot be there.</summary>
    private static SetElement? See(Dictionary<PlainId, SetElement> elements, Edn item, PlainOperation read, PlainFindings findings)
    {
        var id = item.Id();
        if (!findings.Minds("never-added"))
        {
            return elements.GetValueOrDefault(id);
        }

        var element = elements.GetValueOrDefault(id) ?? (elements[id] = new SetElement(item));
        if (element.Add is { HasFailed: false } add && add.Start <= read.End)
        {
            return element;
        }

        findings.Count("never-added", element.IsWrong ? 0 : 1);
        element.IsWrong = true;
        if (findings.IsFirst(read))
        {
            var why = element.Add switch
            {
                null => "which nobody added",
                { HasFailed: true } failed => $"though its {failed.F} by {failed.Who} failed",
                { } later => $"before {later.Who} began to add it",
            };
            findings.Fault(read, $"A read by {read.Who} shows {item.Brief()}, {why}.", element.Add);
        }

        return null;
    }

    private static void Classify(
        SetElement element, List<PlainOperation> reads, List<PlainOperation> deciding, PlainOperation? failedFinal, PlainFindings findings)
    {
        findings.Count("doubled", element.DoubledBy is null ? 0 : 1);
        if (element.DoubledBy is { } twice && findings.Minds("doubled", usually: false) && findings.IsFirst(twice))
        {
            element.IsWrong = true;
            findings.Fault(twice, $"A read by {twice.Who} shows {element.Value.Brief()} more than once.", element.Add);
        }

        if (element.DecidingRun < deciding.Count && deciding[element.DecidingRun].Start > element.KnownAt)
        {
            findings.Count("lost", element.Value);
            if (failedFinal is { } final)
            {
                findings.Unconfirmed(final, $"element {element.Value.Brief()}");
            }
            else if (findings.Minds("lost"))
            {
                Lacks(deciding[element.DecidingRun], deciding[0].Call.IsFinal ? "The final read" : "The last read", "is lost");
            }

            return;
        }

        var lateBy = element.Run < reads.Count && reads[element.Run].Start > element.KnownAt
            ? reads[element.Run].Start - element.KnownAt
            : 0;
        findings.Count("stale", lateBy > 0 ? 1 : 0);
        if (lateBy > 0 && findings.Options.Strict == true)
        {
            Lacks(reads[element.Run], "A read", "is stale");
        }

        if (element.Run > 0)
        {
            findings.Count("stable", element.Value, lateBy);
            findings.Latencies.Add(lateBy);
        }
        else if (!element.IsWrong)
        {
            findings.Count("never-read", element.Value);
        }

        void Lacks(PlainOperation read, string which, string fate)
        {
            element.IsWrong = true;
            if (findings.IsFirst(read) && element.KnownBy is { } known)
            {
                var before = known.F == "read" ? $"a read by {known.Who} had shown it" : $"its {known.F} by {known.Who} was acknowledged";
                findings.Fault(
                    read, $"Element {element.Value.Brief()} {fate}: {which.ToLowerInvariant()} by {read.Who} lacks it, "
                        + $"and began after {before}.",
                    element.Add, known, element.LastShownBy);
            }
        }
    }
}
