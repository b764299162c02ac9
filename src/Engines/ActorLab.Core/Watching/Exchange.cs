using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>What a client was last asked and what came of it, for a card that has nothing else to show.</summary>
public sealed class Exchange(HistoryEvent.Invoked asked, HistoryEvent.Completed? end)
{
    private HistoryEvent.Invoked Asked => asked;

    /// <summary>The last exchange once the client has reported one more event.</summary>
    public static Exchange? After(Exchange? last, HistoryEvent reported) => reported switch
    {
        HistoryEvent.Invoked next => new(next, null),
        HistoryEvent.Completed completed when completed.Operation == last?.Asked.Operation => new(last.Asked, completed),
        _ => last,
    };

    /// <param name="actor">The client's card.</param>
    /// <param name="form">Has the words for commands and replies. It is users' code, and may throw.</param>
    public ActorFrame ShownOn(ActorFrame actor, LiveForm form) =>
        actor.Fields.Length > 0 ? actor : Illustration.Guarded(() => actor with { Fields = FieldsOf(form) }, _ => actor);

    private FieldFrame[] FieldsOf(LiveForm form)
    {
        var answer = end switch
        {
            null => new Box("no answer yet", Ink.Dim),
            { Outcome: Outcome.Failed } => new Box("refused", Ink.Warn),
            { Outcome: Outcome.Unknown } => new Box("unknown", Ink.Warn),
            _ => new Box(end.Reply is { } reply ? Words(form, reply) : "done"),
        };
        return [Staging.FieldOf("", Words(form, asked.Command)), Staging.FieldOf("", answer with { Text = $"→ {answer.Text}" })];
    }

    private static string Words(LiveForm form, object value) => form.Describe(value) ?? RecordWords.Of(value);
}
