using ActorLab.Agent;
using ActorLab.Core;
using ActorLab.Inspection;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Draws a selection: a lane for each actor on each node, one for a node's other code, and one for the journal.</summary>
/// <param name="trace">What is drawn.</param>
/// <param name="began">When the storm began, on the clock of <see cref="RunEvent.At"/>.</param>
internal sealed class TraceEvents(TraceSelection trace, long began)
{
    private const string Code = "code", Journal = "store journal";

    /// <summary>By the first hop of each message, where it was taken or answered.</summary>
    private readonly ILookup<int, TraceItem> _receipts = trace.Told
        .Where(item => item.Step?.What is HopEvent.Taken or HopEvent.Answered or HopEvent.Late)
        .ToLookup(item => trace.Fates.OriginOf(item.Step!.Hop!).Id);

    /// <summary>Takes the place of an event apart. A service has a host alone.</summary>
    public static Address LaneOf(string where) => where.Split(' ', 2) switch
    {
        [var node, var actor] => new(new NodeId(node), actor),
        _ => new(new NodeId(where), where == SqlStory.Lane ? "sql" : Code),
    };

    public IEnumerable<RunEvent> Events() =>
        trace.Told.Where(item => item.At >= 0 && item.Act?.Kind != ActKind.Operation).SelectMany(EventsOf); // The history has operations.

    /// <summary>An entity's own name says more than its class, and there is room for one.</summary>
    private static string PlaceOf(string node, string actor) => $"{node} {(actor.Length == 0 ? Code : actor.Split(' ', 2)[^1])}";

    private IEnumerable<RunEvent> EventsOf(TraceItem item)
    {
        var text = item.Act is { } act ? CallWords.Of(act) : HopWords.PredicateOf(item.Step!);
        var own = new RunEvent(began + item.At, PlaceOf(item.Node, item.Actor), TraceKind.Note, text) { Sources = item.Sources };
        if (item.Step is not { Hop: { } hop } step || TraceItem.IsOfLife(step))
        {
            yield return own;
        }
        else if (step.What == HopEvent.Sent)
        {
            var receipt = _receipts[hop.Id].FirstOrDefault();
            var peer = hop.Is(HopTraits.Write) ? Journal : receipt is null ? null : PlaceOf(receipt.Node, receipt.Actor);
            yield return own with { Kind = TraceKind.Send, What = hop.Message.Text, Peer = peer, Identity = hop };
            if (trace.Fates.MishapOf(hop) is { } fate)
            {
                yield return new(own.At, own.Where, TraceKind.Drop, fate) { Peer = peer, Identity = hop };
            }
        }
        else if (hop.Journal is { } answer && trace.Fates.HopOf(hop.Cause) is { } write)
        {
            var word = answer.Outcome == JournalOutcome.Stored ? "Stored" : "Failed";
            yield return new(own.At, Journal, TraceKind.Deliver, write.Message.Text) { Peer = own.Where, Identity = write };
            yield return new(own.At, Journal, TraceKind.Send, word) { Peer = own.Where, Identity = hop };
            yield return own with { Kind = TraceKind.Deliver, What = word, Peer = Journal, Identity = hop };
        }
        else
        {
            var origin = trace.Fates.OriginOf(hop);
            var sending = trace.Told.FirstOrDefault(other => other.Sent?.Id == origin.Id);
            var from = sending is null ? null : PlaceOf(sending.Node, sending.Actor);
            yield return own with { Kind = TraceKind.Deliver, What = hop.Message.Text, Peer = from, Identity = origin };
        }
    }
}
