using ActorLab.Core;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Draws selected acts: a lane for each actor on each node, one for a node's other code, and one for the journal.</summary>
/// <param name="acts">What is drawn.</param>
/// <param name="began">When the storm began, on the clock of <see cref="RunEvent.At"/>.</param>
internal sealed class ActEvents(ActSelection acts, long began)
{
    private const string Code = "code", Journal = "store journal";

    /// <summary>Takes the place of an event apart. A service has a host alone.</summary>
    public static Address LaneOf(string where) => where.Split(' ', 2) switch
    {
        [var node, var actor] => new(new NodeId(node), actor),
        _ => new(new NodeId(where), where == SqlStory.Lane ? "sql" : Code),
    };

    public IEnumerable<RunEvent> Events() => acts.Told.Where(act => acts.TimeOf(act) >= 0).SelectMany(EventsOf);

    /// <summary>An entity's own name says more than its class, and there is room for one.</summary>
    private static string PlaceOf(Act act) => $"{act.Node} {(act.Actor.Length == 0 ? Code : act.Actor.Split(' ', 2)[^1])}";

    private IEnumerable<RunEvent> EventsOf(Act act)
    {
        var own = new RunEvent(began + acts.TimeOf(act), PlaceOf(act), TraceKind.Note, ActWords.TextOf(act)) { Sources = act.Sources };
        switch (act)
        {
            case { Kind: ActKind.Operation }:
                break; // the history has it
            case { Kind: ActKind.Send or ActKind.Persist }:
                var receipt = acts.Told.FirstOrDefault(one => one.Cause == act && one.Kind == ActKind.Receive);
                var peer = act.Kind == ActKind.Persist ? Journal : receipt is null ? null : PlaceOf(receipt);
                yield return own with { Kind = TraceKind.Send, Peer = peer, Identity = act };
                if (act.Fate?.Invoke() is { } fate)
                {
                    yield return new(own.At, own.Where, TraceKind.Drop, fate) { Peer = peer, Identity = act };
                }

                break;
            case { Kind: ActKind.Receive }:
                var from = act.Cause is null ? null : PlaceOf(act.Cause);
                yield return own with { Kind = TraceKind.Deliver, Peer = from, Identity = act.Cause };
                break;
            case { Kind: ActKind.Confirmation, Cause: { } persist }:
                var word = act.Detail is ActDetail.Stored ? "Stored" : "Failed";
                yield return new(own.At, Journal, TraceKind.Deliver, persist.Text) { Peer = own.Where, Identity = persist };
                yield return new(own.At, Journal, TraceKind.Send, word) { Peer = own.Where, Identity = act };
                yield return own with { Kind = TraceKind.Deliver, What = word, Peer = Journal, Identity = act };
                break;
            default:
                yield return own;
                break;
        }
    }
}
