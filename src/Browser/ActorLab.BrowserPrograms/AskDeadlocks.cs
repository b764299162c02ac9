using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// Finds actors that wait for each other: each has asked the next in the handler that it is still in, and so takes no message. A task
/// does not show what it waits for, so a circle is no proof: a handler may have piped its question, and await something else.
/// </summary>
internal static class AskDeadlocks
{
    private const long MinMicros = 10_000_000;

    /// <returns>Who waits for whom; null if no actors are in such a circle.</returns>
    public static string? Describe(ActorsState state, long now)
    {
        var stuck = state.Actors.Values.Where(actor => actor is { HasStopped: false, Awaits: { Hop: not null } step }
            && now - step.At >= MinMicros).ToDictionary(actor => actor.Place.Id);
        var waits = new Dictionary<int, (Hop Question, ActorState Holder)>();
        foreach (var holder in stuck.Values)
        {
            foreach (var question in holder.Mailbox.Append(holder.Awaits!.Hop!).Where(hop => hop.Is(HopTraits.Question)))
            {
                if (stuck.GetValueOrDefault(question.From.Id)?.Awaits!.Hop!.Id == question.Cause)
                {
                    waits.TryAdd(question.From.Id, (question, holder));
                }
            }
        }

        foreach (var first in waits.Keys.Order())
        {
            var circle = new List<string>();
            var asker = first;
            while (circle.Count < waits.Count && waits.TryGetValue(asker, out var wait))
            {
                circle.Add($"{wait.Question.From.Name} waits for {wait.Holder.Place.Name} to answer {HopWords.LabelOf(wait.Question)}");
                asker = wait.Holder.Place.Id;
                if (asker == first)
                {
                    return $"This is a deadlock, unless one of these handlers awaits something else: {string.Join("; ", circle)}.";
                }
            }
        }

        return null;
    }
}
