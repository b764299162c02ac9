using ActorLab.Core;

namespace ActorLab.Checking;

/// <summary>
/// What goes in must come out, by a <c>dequeue</c> or by a <c>drain</c>, which answers all that was left. Elements that come out twice or
/// out of
/// order are counted, and break only a strict queue. A value may be enqueued several times.
/// </summary>
internal sealed class QueueJudge() : PlainJudge(
    "queue", "Every acknowledged element comes out by the end of the drain, and nothing else does.", "enqueue", "dequeue", "drain")
{
    private protected override void Judge(List<PlainOperation> operations, PlainFindings findings)
    {
        findings.Declare("attempted", "acknowledged", "dequeued", "lost", "never-enqueued", "doubled", "reordered");
        var drain = operations.Where(Empties).Select(one => (PlainOperation?)one).LastOrDefault();
        var elements = new Dictionary<PlainId, Element>();
        foreach (var enqueue in operations.Where(one => one.F == "enqueue"))
        {
            var element = ElementOf(elements, enqueue.Value is Edn.Nil ? throw enqueue.Malformed("it has no value") : enqueue.Value);
            element.In = element.In is { HasFailed: false } earlier ? earlier : enqueue;
            element.Possible += enqueue.HasFailed ? 0 : 1;
            element.Due += enqueue.End < (drain?.Start ?? long.MaxValue) ? 1 : 0;
            findings.Count("attempted");
            findings.Count("acknowledged", enqueue.IsOk ? 1 : 0);
        }

        foreach (var dequeue in operations.Where(one => one.F != "enqueue" && one.IsOk).OrderBy(one => one.End))
        {
            Take(elements, dequeue, findings);
        }

        FindOvertaken([.. elements.Values.Where(element => element is { Possible: 1, Taken: 1 })], findings);
        FindLost(operations, [.. elements.Values.Where(element => element.Taken < element.Due)], drain, findings);
    }

    private protected override (string Holds, string Lacks) Conclude(PlainFindings findings) => (
        $"{Counted.Of(findings["dequeued"], "element")} came out: none was lost or came from nowhere, "
        + $"{findings["doubled"]:N0} came twice and {findings["reordered"]:N0} out of order.",
        "Nothing came out of the queue");

    private static bool Empties(PlainOperation one) =>
        one is { IsOk: true } and ({ F: "drain" } or { F: "dequeue", Call.IsFinal: true, Reply: Edn.Nil });

    private static Element ElementOf(Dictionary<PlainId, Element> elements, Edn value) =>
        elements.GetValueOrDefault(value.Id()) ?? (elements[value.Id()] = new Element(value));

    private static void Take(Dictionary<PlainId, Element> elements, PlainOperation dequeue, PlainFindings findings)
    {
        Element? newest = null;
        foreach (var item in dequeue.F == "drain" ? dequeue.Elements : dequeue.Reply is Edn.Nil ? [] : [dequeue.Reply])
        {
            var element = ElementOf(elements, item);
            element.Out ??= dequeue;
            element.Taken++;
            findings.Count("dequeued");
            findings.Judged(1);
            if (element.In is not { HasFailed: false } enqueue || enqueue.Start > dequeue.End)
            {
                var why = element.In switch
                {
                    null => "which nobody enqueued",
                    { HasFailed: true } => "though its enqueue failed",
                    _ => "before it was enqueued",
                };
                findings.Count("never-enqueued");
                findings.Fault(dequeue, $"A {dequeue.F} by {dequeue.Who} returned {item.Brief()}, {why}.", element.In);
            }
            else if (element.Taken > element.Possible)
            {
                findings.Count("doubled");
                if (findings.Options.Strict == true && findings.IsFirst(dequeue))
                {
                    var sentence = $"Element {item.Brief()} is doubled: {dequeue.Who} got it after {element.Out.Value.Who} already had.";
                    findings.Fault(dequeue, sentence, enqueue, element.Out);
                }
            }
            else if (element.Possible == 1)
            {
                Compare(element, newest, enqueue.End < newest?.In?.Start, findings); // within one drain
                newest = newest?.In?.Start >= enqueue.Start ? newest : element;
            }
        }
    }

    /// <summary>An element overtook another if it went in wholly after it, and came out wholly before it.</summary>
    private static void FindOvertaken(List<Element> elements, PlainFindings findings)
    {
        using var later = elements.OrderByDescending(element => element.In!.Value.Start).GetEnumerator();
        var hasMore = later.MoveNext();
        Element? quickest = null;
        foreach (var element in elements.OrderByDescending(element => element.In!.Value.End))
        {
            for (; hasMore && later.Current.In!.Value.Start > element.In!.Value.End; hasMore = later.MoveNext())
            {
                quickest = quickest?.Out?.End <= later.Current.Out!.Value.End ? quickest : later.Current;
            }

            Compare(element, quickest, quickest?.Out?.End < element.Out!.Value.Start, findings);
        }
    }

    private static void Compare(Element element, Element? other, bool isOvertaken, PlainFindings findings)
    {
        if (!isOvertaken || element.IsOvertaken)
        {
            return;
        }

        element.IsOvertaken = true;
        findings.Count("reordered");
        if (findings.Options.Strict == true && element.Out is { } dequeue && findings.IsFirst(dequeue))
        {
            findings.Fault(
                dequeue, $"The queue is reordered: {element.Value.Brief()} went in before {other!.Value.Brief()}, and came out after it.",
                element.In, other.In, other.Out);
        }
    }

    /// <summary>A dequeue of unknown outcome may have taken one element, and such a drain all of them.</summary>
    private static void FindLost(List<PlainOperation> operations, List<Element> missing, PlainOperation? drain, PlainFindings findings)
    {
        var count = missing.Sum(element => element.Due - element.Taken);
        var unknown = operations.FindAll(one => one is { F: not "enqueue", IsOk: false, HasFailed: false });
        if (count == 0)
        {
            return;
        }

        if (drain is not { } last)
        {
            findings.Doubt(
                $"{Counted.Of(count, "acknowledged element")} never came out, but no drain succeeded, so they may still be in the queue.");
        }
        else if (count <= unknown.Count || unknown.Exists(one => one.F == "drain"))
        {
            findings.Doubt(
                $"{Counted.Of(count, "acknowledged element")} never came out, but dequeues of unknown outcome may have taken them.");
        }
        else
        {
            var (value, enqueue) = (missing[0].Value.Brief(), missing[0].In!.Value);
            findings.Count("lost", count);
            findings.Judged(count);
            findings.Fault(
                last,
                unknown.Count == 0
                    ? $"Element {value} is lost: its enqueue by {enqueue.Who} was acknowledged, "
                        + $"and it had not come out when {last.Who} emptied the queue."
                    : $"Elements are lost: {count:N0} never came out, such as {value}, "
                        + $"and dequeues of unknown outcome explain at most {unknown.Count:N0}.",
                enqueue);
        }
    }

    private sealed class Element(Edn value)
    {
        public Edn Value => value;

        /// <summary>Its first enqueue that did not fail, or else one that did.</summary>
        public PlainOperation? In { get; set; }

        /// <summary>The first operation that returned it.</summary>
        public PlainOperation? Out { get; set; }

        /// <summary>How often it may have gone in.</summary>
        public int Possible { get; set; }

        /// <summary>How often it was acknowledged before the drain.</summary>
        public int Due { get; set; }

        public int Taken { get; set; }

        public bool IsOvertaken { get; set; }
    }
}
