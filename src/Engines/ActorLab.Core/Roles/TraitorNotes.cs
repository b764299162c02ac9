namespace ActorLab.Core;

/// <summary>The notes with which a traitor marks its lies and its silences, for stories, diagrams and the live page.</summary>
public static class TraitorNotes
{
    /// <summary>Notes <c>lies to VICTIM</c>, and marks as lies the messages that this turn sends there.</summary>
    public static void NoteLie<TMessage>(this Turn<TMessage> turn, Address victim)
        where TMessage : class => turn.Pass(Lie(victim));

    /// <summary>Notes <c>says nothing to WHOM</c>, where a loyal role would have sent a message.</summary>
    public static void NoteSilence<TMessage>(this Turn<TMessage> turn, string whom)
        where TMessage : class => turn.Pass(Silence(whom));

    internal static Effect.Note Lie(Address victim) => new($"lies to {victim}") { IsOfBetrayal = true, LiesTo = victim };

    internal static Effect.Note Silence(string whom) => new($"says nothing to {whom}") { IsOfBetrayal = true };

    /// <summary>Whether a turn noted that it lies to the receiver of one of its messages.</summary>
    public static bool IsLie(IReadOnlyList<Effect> effects, Effect.Send send) =>
        effects.Any(effect => effect is Effect.Note note && note.LiesTo == send.To);

    /// <summary>The texts of a turn's notes of lies and silences.</summary>
    public static IEnumerable<string> In(IEnumerable<Effect> effects) =>
        effects.OfType<Effect.Note>().Where(note => note.IsOfBetrayal).Select(note => note.Text);
}
