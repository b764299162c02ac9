namespace ActorLab.Core;

/// <summary>A turn in words.</summary>
/// <param name="Role">Who took it.</param>
/// <param name="What">What started it, such as <c>n2/server gets RequestVote from n1</c>.</param>
/// <param name="Why">What the role made of it; empty if nothing changed.</param>
/// <param name="Sends">What it sent; empty for nothing.</param>
/// <param name="Highlight">Its mark in pictures.</param>
public sealed record ToldTurn(string Role, string What, string Why, string Sends, Highlight? Highlight)
{
    /// <summary><see cref="What"/> for a caption, such as <c>server n2 gets RequestVote from n1</c>; null if it is the same.</summary>
    public string? Headline { get; init; }

    /// <summary>The user's operation that started it, in words; null if none did.</summary>
    public string? Request { get; init; }

    /// <summary>A user's operation started it.</summary>
    public bool IsAsked { get; init; }

    /// <summary>It ends a user's operation.</summary>
    public bool Answers { get; init; }

    /// <summary>A role of the same node started it, and no other node learns of it.</summary>
    public bool IsLocal { get; init; }

    /// <summary>The role had sent the message to itself.</summary>
    public bool IsOwnMessage { get; init; }

    /// <summary>The kinds of messages that it sent.</summary>
    public IReadOnlyList<string> Kinds { get; init; } = [];

    /// <param name="role">The subject of the sentence.</param>
    /// <param name="predicate">All that follows the subject, including the space.</param>
    public static ToldTurn Of(Address role, string predicate) =>
        new($"{role}", $"{role}{predicate}", "", "", null) { Headline = $"{role.Role} {role.Node}{predicate}" };
}
