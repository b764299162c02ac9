namespace ActorLab.Core;

/// <summary>Notes that name a request, so that <c>log tail --request</c> and exported traces can follow it across nodes.</summary>
public static class RequestNotes
{
    public const int MaxIdLength = 64;

    private const string Prefix = "request ";

    /// <summary>Notes <c>request ID: text</c>. See <see cref="IsId"/> for what an id may be.</summary>
    public static void NoteRequest<TMessage>(this Turn<TMessage> turn, string id, string text)
        where TMessage : class => turn.Note($"{Prefix}{id}: {text}");

    /// <summary>An id has 1 to <see cref="MaxIdLength"/> ASCII letters, digits and hyphens.</summary>
    public static bool IsId(string text) => text.Length is > 0 and <= MaxIdLength && text.All(letter => char.IsAsciiLetterOrDigit(letter) || letter == '-');

    /// <summary>The request that a note names; null if it names none.</summary>
    public static string? IdIn(string note) =>
        note.StartsWith(Prefix, StringComparison.Ordinal) && note[Prefix.Length..].Split(':', 2) is [var id, _] && IsId(id) ? id : null;
}
