using ActorLab.Agent;

namespace ActorLab.Inspection;

/// <summary>
/// Tells the lives of the program's actors: each start, move, recovery, change of a field and end. Every sentence begins with the
/// actor's title, so the phrase <c>Account ann</c> finds one actor, and <c>Account ann sets balance</c> one of its fields.
/// </summary>
public static class LifeLines
{
    /// <param name="steps">A whole record.</param>
    /// <param name="phrase">Whole words that a sentence must have, in this order; empty for all.</param>
    /// <returns>The lines in their order, each with its step.</returns>
    public static IEnumerable<(MessageStep Step, RecordLine Line)> Find(IEnumerable<MessageStep> steps, string phrase)
    {
        phrase = phrase.Trim();
        var isWanted = new Dictionary<int, bool>();
        var wanted = steps.Where(step => step.What == HopEvent.NodeEnded || (step.Actor.Kind == PlaceKind.Own && IsWanted(step.Actor)));
        var lives = new ActorLives(wanted);
        return from life in lives.All
               from told in ClausesOf(life, lives)
               let text = $"{life.Start.Actor.Title()} {told.Clause}."
               where Has(text, phrase)
               orderby told.Step.At
               select (told.Step, HopWords.LineOf(told.Step) with { Text = text });

        // Reading all fields of all actors takes a browser too long.
        bool IsWanted(ActorPlace actor) => isWanted.TryGetValue(actor.Id, out var known)
            ? known
            : isWanted[actor.Id] = Has(actor.Title(), phrase) || Has(phrase, actor.Title());
    }

    private static bool Has(string text, string phrase) =>
        phrase == "" || $" {text} ".Contains($" {phrase} ", StringComparison.OrdinalIgnoreCase);

    private static IEnumerable<(MessageStep Step, string Clause)> ClausesOf(ActorLife life, ActorLives lives)
    {
        var node = life.Start.Actor.Node;
        var earlier = lives.PredecessorOf(life)?.Start.Actor.Node ?? node;
        yield return (life.Start, life.Start.What == HopEvent.Restarted ? $"restarts on {node}{HopWords.Because(life.Start)}"
            : earlier == node ? $"starts on {node}"
            : $"moves from {earlier} to {node}, and starts there");
        foreach (var step in life.Events)
        {
            // The words for a recovery are those of the step that takes the journal's answer.
            var told = step.What == HopEvent.Threw ? step : step with { What = HopEvent.Taken };
            yield return (step, $"{HopWords.PredicateOf(told)} on {node}{HopWords.LineIn(step)}");
        }

        // A new instance does not have what messages gave to an earlier one.
        var changed = lives.Of(life.Start.Actor.Title()).TakeWhile(other => other != life).SelectMany(other => other.Changes);
        var begins = life.Start.What == HopEvent.Restarted ? "restarts" : "starts";
        foreach (var (field, value) in life.FirstFields.IntersectBy(changed.Select(change => change.Field), first => first.Key))
        {
            yield return (life.Start, $"sets {field} to {value} on {node}, as it {begins}");
        }

        foreach (var (step, field, value) in life.Changes)
        {
            var cause = step.Hop is { } hop ? $", for {HopWords.LabelOf(hop)} from {HopWords.SenderOf(hop, step.Actor)}" : "";
            yield return (step, $"sets {field} to {value} on {node}{cause}{HopWords.LineIn(step)}");
        }

        if (life.End is { What: not HopEvent.Restarted } end)
        {
            yield return (end, end.What == HopEvent.NodeEnded ? $"ends with its node {node}" : $"stops on {node}{HopWords.Because(end)}");
        }
    }
}
