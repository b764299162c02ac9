using ActorLab.Core.Figures;

namespace ActorLab.Playground;

/// <summary>What a client was last asked and what came of it, for a card that has nothing else to show.</summary>
internal static class Exchanges
{
    /// <param name="form">Has the words for commands and replies.</param>
    /// <param name="turnsBack">The client's turns, the newest first.</param>
    public static FieldFrame[] Last(LiveForm form, IEnumerable<Happening> turnsBack)
    {
        var ends = new List<HistoryEvent.Completed>();
        foreach (var report in turnsBack.SelectMany(turn => turn.Effects.OfType<Effect.Report>().Reverse()))
        {
            if (report.Event is HistoryEvent.Completed end)
            {
                ends.Add(end);
            }
            else if (report.Event is HistoryEvent.Invoked asked)
            {
                var answer = AnswerOf(form, ends.Find(known => known.Operation == asked.Operation));
                return [Staging.FieldOf("", Words(form, asked.Command)), Staging.FieldOf("", answer with { Text = $"→ {answer.Text}" })];
            }
        }

        return [];
    }

    private static Box AnswerOf(LiveForm form, HistoryEvent.Completed? end) => end switch
    {
        null => new Box("no answer yet", Ink.Dim),
        { Outcome: Outcome.Failed } => new Box("refused", Ink.Warn),
        { Outcome: Outcome.Unknown } => new Box("unknown", Ink.Warn),
        _ => end.Reply is { } reply ? Words(form, reply) : "done",
    };

    private static string Words(LiveForm form, object value) => form.Describe(value) ?? RecordWords.Of(value);
}
