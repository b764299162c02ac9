using ActorLab.Core.Entities;
using ActorLab.Core.Figures;

namespace ActorLab.Core;

/// <summary>
/// Says in one line why a turn happened and what came of it. An algorithm can give its paper's reason; otherwise the role's notes speak, or
/// the facts or fields that changed.
/// </summary>
public sealed class TurnWords(Scenario scenario, LiveForm form)
{
    private const int MaxChanges = 3;
    private const int MaxValue = 40;
    private const int MaxText = 300;

    /// <summary>Null for what a role tells itself without anything to show for it.</summary>
    public ToldTurn? Of(Happening happening)
    {
        var turn = RunSoFar.Unwrapped(happening);
        var highlight = scenario.HighlightOf(happening);
        var (reason, sends) = (
            StayedInLink(happening, turn) ? "nothing changes: it is a repeat, waits for an earlier one, or is of no use"
                : ReasonOf(turn) ?? highlight?.Text,
            SendsOf(turn));
        return turn.Input is Input.Deliver deliver && deliver.Sender == turn.Where && deliver.Message is not IWork
            && highlight is null && sends == "" && !turn.Effects.OfType<Effect.Report>().Any()
            ? null
            : ToldTurn.Of(turn.Where, Short(PredicateOf(turn))) with
            {
                Why = Short(reason ?? ChangesOf(turn)),
                Sends = Short(sends),
                Highlight = highlight,
                Request = RequestOf(turn),
                IsAsked = IsAsked(turn),
                Answers = turn.Effects.Any(effect => effect is Effect.Report { Event: HistoryEvent.Completed }),
                IsLocal = turn.Input is Input.Deliver local && local.Sender.Node == turn.Where.Node && local.Message is not IWork
                    && turn.Effects.OfType<Effect.Send>().All(send => send.To.Node == turn.Where.Node),
                IsOwnMessage = turn.Input is Input.Deliver { Message: not IWork } own && own.Sender == turn.Where,
                Kinds = [.. turn.Effects.OfType<Effect.Send>().Where(send => send.To != turn.Where)
                    .Select(send => MessageNames.Of(send.Message)).Distinct()],
            };
    }

    /// <summary>A reliable link took the frame, and the role behind it saw nothing.</summary>
    private static bool StayedInLink(Happening happening, Happening turn) =>
        happening is { After: IWrapped, Input: Input.Deliver { Message: ICarrier { Carried: not null } } } && !IsAsked(turn)
        && ReferenceEquals(turn.Before, turn.After) && turn.Effects.OfType<Effect.Send>().All(send => send.Message is ICarrier);

    private string ChangesOf(Happening turn)
    {
        var illustration = scenario.Illustration;
        if (illustration.Facts is null || turn.Before is null)
        {
            return FieldsOf(turn);
        }

        return string.Join("; ", illustration.FactsOf(turn.After).Except(illustration.FactsOf(turn.Before)).Take(MaxChanges));
    }

    private static string FieldsOf(Happening turn) => turn.Before is null || IsAsked(turn) || IsOfClient(turn.After.GetType())
        ? ""
        : string.Join(", ", Canonical.ChangesWithoutBefore(turn.Before, turn.After)
            .Where(change => change.After.Length <= MaxValue && change.After != Difference.Absent).Take(MaxChanges)
            .Select(change => $"{change.Path} = {change.After}"));

    /// <summary>The journal of sharded entities answers from outside too.</summary>
    private static bool IsAsked(Happening turn) => turn.Input is Input.Deliver deliver && deliver.Sender == Address.Outside
        && deliver.Message.GetType().BaseType?.Name != typeof(RegionMessage<>).Name;

    /// <summary>The bookkeeping of the lab's own client is not part of anybody's algorithm.</summary>
    internal static bool IsOfClient(Type state) => state.IsGenericType && state.GetGenericTypeDefinition() == typeof(ClientState<>);

    private string SendsOf(Happening turn) => string.Join(
        "; ",
        from send in turn.Effects.OfType<Effect.Send>()
        where send.To != turn.Where
        group send.To by MessageName(send.Message) into kind
        select $"{kind.Key} to {string.Join(", ", kind.Select(to => NameOf(to, turn.Where)).Distinct())}");

    /// <summary>A role of another node is named by that node, and one of the same node by its own name.</summary>
    private static string NameOf(Address other, Address self) =>
        other.Node == self.Node ? $"its {other.Role}" : other.Node == Address.Outside.Node ? other.Role : other.Node.Name;

    private static string Short(string text) => SafeText.Shorten(text, MaxText);

    private string? RequestOf(Happening turn) =>
        turn.Input is Input.Deliver { Message: var message } && IsAsked(turn) ? Described((message as Invoke)?.Command ?? message) : null;

    private string PredicateOf(Happening turn) => turn.Input switch
    {
        Input.Expire expire => $"'s {expire.Timer.Name} timer expires",
        _ when IsAsked(turn) => $" is asked: {RequestOf(turn)}",
        Input.Deliver { Message: IWork work } => $" finishes {work.Name}",
        Input.Deliver own when own.Sender == turn.Where => $" gets its own {MessageName(own.Message)}",
        Input.Deliver deliver => $" gets {MessageName(deliver.Message)} from {NameOf(deliver.Sender, turn.Where)}",
        _ => " starts from its disk",
    };

    private string? ReasonOf(Happening turn)
    {
        var notes = turn.Effects.OfType<Effect.Note>().Select(note => note.Text).ToList();
        var answers = from report in turn.Effects.OfType<Effect.Report>()
                      let done = report.Event as HistoryEvent.Completed
                      where done is not null
                      select done.Reply is { } reply ? $"answers its user: {Described(reply, scenario.Illustration.LabelOf(reply))}"
                          : done.Reason == "" ? "answers its user"
                          : $"tells its user: {done.Reason.TrimEnd('.')}";
        var said = Guarded(() => form.Why(turn)) is { } why ? TraitorNotes.In(turn.Effects).Prepend(why) : notes;
        return string.Join("; ", said.Concat(answers).Distinct()) is { Length: > 0 } text ? text : null;
    }

    private string MessageName(object message) => Guarded(() => form.MessageName(message)) ?? MessageNames.Of(message);

    private string Described(object value, string? label = null) =>
        SafeText.Shorten(Guarded(() => form.Describe(value)) ?? label ?? RecordWords.Of(value), 2 * MaxValue);

    /// <summary>Forms are users' code: one that throws costs its words, not the step.</summary>
    private static string? Guarded(Func<string?> words) =>
        Illustration.Guarded(words, error => $"its LiveForm threw {error.GetType().Name}");
}
