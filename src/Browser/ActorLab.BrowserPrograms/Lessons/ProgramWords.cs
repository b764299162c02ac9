using ActorLab.Agent;
using ActorLab.Inspection;

namespace ActorLab.BrowserPrograms;

/// <summary>A step of the record that a lesson shows, with its caption and the actors after it.</summary>
internal sealed record ProgramTurn(MessageStep Step, string Sentence, List<Hop> Sends, ActorsState After);

/// <summary>Tells what a lesson's program does. The sentences name no nodes, because the stage of such a lesson does not either.</summary>
internal static class ProgramWords
{
    public static List<ProgramTurn> TurnsOf(ActorsState state, MessageStep[] steps)
    {
        var sent = steps.Where(step => step.What == HopEvent.Sent).ToLookup(step => step.Hop!.Cause, step => step.Hop!);
        var turns = new List<ProgramTurn>();
        var applied = 0;
        foreach (var (place, step) in steps.Index().Where(pair => IsTurn(pair.Item)))
        {
            var before = state;
            state = state.After(steps.AsSpan(applied..(place + 1)), step.At);
            applied = place + 1;
            var sends = sent[step.Hop?.Id ?? -1].Where(hop => hop.From.Id == step.Actor.Id && hop.At == step.At).ToList();
            if (sends.Count > 0 || !IsIdle(step, before, state))
            {
                turns.Add(new ProgramTurn(step, SentenceOf(step, sends), sends, state));
            }
        }

        return turns;
    }

    /// <summary>The caption of a command after which no actor has had a turn.</summary>
    public static string WithoutTurn(MessageStep[] steps, ActorsState after) => steps.LastOrDefault(HasHop)?.Hop switch
    {
        { } hop when IsInMailbox(hop, after) => $"{HopWords.LabelOf(hop)} waits in the mailbox of {hop.To.Name}.",
        { } hop when after.Remote.Exists(remote => remote.Hop.Id == hop.Id) => $"{hop.From.Name} sends {HopWords.LabelOf(hop)}.",
        _ => "Nothing changes.",
    };

    public static bool IsInMailbox(Hop hop, ActorsState state) =>
        state.Actors.GetValueOrDefault(hop.To.Id)?.Mailbox.Any(waiting => waiting.Id == hop.Id) == true;

    /// <summary>The messages of one class in a mailbox are numbered, so that a pattern can ask for at least so many.</summary>
    public static List<string> StateOf(ActorsState state)
    {
        var lines = new List<string>();
        foreach (var actor in state.Actors.Values.Where(actor => actor.Place.Kind == PlaceKind.Own))
        {
            var behaviour = actor.Glimpse?.Behaviour is { } name ? $" ({name})" : "";
            lines.Add($"{actor.Place.Name}{behaviour}: {FieldsOf(actor)}");
            lines.AddRange(actor.Mailbox.GroupBy(hop => hop.Message.Type).SelectMany(
                same => same.Select((_, place) => $"{actor.Place.Name} has {same.Key} number {place + 1} in its mailbox")));
        }

        lines.AddRange(state.Remote.Select(remote => $"under way: {remote.Hop.Message.Label} to {remote.Hop.To.Name}"));
        return lines;
    }

    private static bool HasHop(MessageStep step) => step.Hop is not null;

    private static string FieldsOf(ActorState? actor) =>
        actor is null ? "" : string.Join(", ", ActorFolding.FieldsOf(actor).Select(field => $"{field.Name} {field.Text}"));

    private static bool IsTurn(MessageStep step) => step.What switch
    {
        HopEvent.Lost => true,
        HopEvent.Handled when step.Actor.Kind == PlaceKind.Library => step.Hop!.Is(HopTraits.Remote),
        HopEvent.Handled or HopEvent.Awaited or HopEvent.Stashed or HopEvent.Unhandled or HopEvent.Answered or HopEvent.GaveUp
            or HopEvent.Threw or HopEvent.Restarted => step.Actor.Kind == PlaceKind.Own,
        _ => false,
    };

    /// <summary>Whether it replays an event, or handles a message of a timer or of Akka's that changes none of its fields.</summary>
    private static bool IsIdle(MessageStep step, ActorsState before, ActorsState after) =>
        step is { What: HopEvent.Handled, Actor: { Kind: PlaceKind.Own, Id: var id }, Hop: { } hop }
        && (hop.From.Kind == PlaceKind.Journal || ((hop.Is(HopTraits.Timer) || hop.From.Kind == PlaceKind.Library)
            && FieldsOf(before.Actors.GetValueOrDefault(id)) == FieldsOf(after.Actors.GetValueOrDefault(id))));

    private static string SentenceOf(MessageStep step, List<Hop> sends)
    {
        var actor = step.Actor.Name;
        var message = step.Hop is { } hop ? HopWords.LabelOf(hop) : "";
        var sending = sends switch
        {
            [] => "",
            [var write] when write.Is(HopTraits.Write) => ", and writes to its journal",
            [var only] => $", and sends {HopWords.LabelOf(only)}",
            _ => $", and sends {sends.Count} messages",
        };
        return step.What switch
        {
            HopEvent.Handled when step.Hop!.Is(HopTraits.Timer) => $"{actor} is woken by its timer{sending}.",
            HopEvent.Handled when step.Hop.From.Kind == PlaceKind.Journal => $"{actor} has written to its journal{sending}.",
            HopEvent.Handled => $"{actor} handles {message}{sending}.",
            HopEvent.Awaited => $"{actor} begins to handle {message}, and waits.",
            HopEvent.Stashed => $"{actor} puts {message} into its stash.",
            HopEvent.Unhandled => $"{actor} does not handle {message}, so it is gone.",
            HopEvent.Answered => $"{actor} gets the answer {message}.",
            HopEvent.GaveUp => $"{actor} gives up on {message}.",
            HopEvent.Threw => $"{actor} crashes.",
            HopEvent.Restarted => $"{actor} has crashed, and restarts.",
            _ => $"{message} is lost.",
        };
    }
}
