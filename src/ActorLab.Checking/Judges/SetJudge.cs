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
        var hasFinal = operations.Exists(one => one is { F: "read", Call.IsFinal: true });
        var deciding = new List<PlainOperation>();
        foreach (var (number, read) in reads.Index())
        {
            var decides = hasFinal ? read.Call.IsFinal : number == 0;
            foreach (var item in read.Elements)
            {
                See(elements, item, read, findings)?.ShownBy(read, number, decides ? deciding.Count : -1);
            }

            deciding.AddRange(decides ? [read] : []);
        }

        var stable = findings["stable"];
        foreach (var element in elements.Values)
        {
            Classify(element, reads, deciding, findings);
        }

        findings.Count("reads", reads.Count);
        findings.Judged(findings["stable"] > stable || elements.Values.Any(element => element.IsWrong) ? reads.Count : 0);
        if (hasFinal && deciding.Count == 0)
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

    private static Dictionary<PlainId, Element> Added(List<PlainOperation> operations, PlainFindings findings)
    {
        var elements = new Dictionary<PlainId, Element>();
        foreach (var add in operations.Where(one => one.F != "read"))
        {
            var value = add.F == "remove"
                ? throw add.Malformed("this judge is for sets that only grow; convergence compares the replicas of any set")
                : add.Value is Edn.Nil ? throw add.Malformed("it has no value")
                : add.Value;
            var element = elements.GetValueOrDefault(value.Id()) ?? (elements[value.Id()] = new Element(value));
            element.Add = element.Add is { HasFailed: false } earlier ? earlier : add;
            element.KnownBy = add.End < element.KnownAt ? add : element.KnownBy;
            findings.Count("attempted");
            findings.Count("acknowledged", add.IsOk ? 1 : 0);
        }

        return elements;
    }

    /// <summary>The element that a read shows; null if it cannot be there.</summary>
    private static Element? See(Dictionary<PlainId, Element> elements, Edn item, PlainOperation read, PlainFindings findings)
    {
        var id = item.Id();
        var element = elements.GetValueOrDefault(id) ?? (elements[id] = new Element(item));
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

    private static void Classify(Element element, List<PlainOperation> reads, List<PlainOperation> deciding, PlainFindings findings)
    {
        findings.Count("doubled", element.IsDoubled ? 1 : 0);
        if (element.DecidingRun < deciding.Count && deciding[element.DecidingRun].Start > element.KnownAt)
        {
            findings.Count("lost");
            Lacks(deciding[element.DecidingRun], deciding[0].Call.IsFinal ? "The final read" : "The last read", "is lost");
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
            findings.Count("stable");
            findings.Latencies.Add(lateBy);
        }
        else if (!element.IsWrong)
        {
            findings.Count("never-read");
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

    private sealed class Element(Edn value)
    {
        private int _lastSeenIn = -1;

        public Edn Value => value;

        /// <summary>Its first add that did not fail, or else one that did.</summary>
        public PlainOperation? Add { get; set; }

        public PlainOperation? KnownBy { get; set; }

        public long KnownAt => KnownBy?.End ?? long.MaxValue;

        public PlainOperation? LastShownBy { get; private set; }

        /// <summary>How many of the latest reads show it without a gap.</summary>
        public int Run { get; private set; }

        /// <summary>The same among the reads that decide whether it is lost.</summary>
        public int DecidingRun { get; private set; }

        public bool IsDoubled { get; private set; }

        public bool IsWrong { get; set; }

        /// <param name="read">The read.</param>
        /// <param name="number">Its place among the reads, latest first.</param>
        /// <param name="deciding">Its place among those that decide; -1 if it does not.</param>
        public void ShownBy(PlainOperation read, int number, int deciding)
        {
            IsDoubled |= _lastSeenIn == number;
            _lastSeenIn = number;
            Run += Run == number ? 1 : 0;
            DecidingRun += DecidingRun == deciding ? 1 : 0;
            LastShownBy ??= read;
            KnownBy = read.End < KnownAt ? read : KnownBy;
        }
    }
}
