namespace ActorLab.Core;

/// <summary>A turn in words.</summary>
/// <param name="Role">Who took it.</param>
/// <param name="What">What started it, such as <c>n2/server gets RequestVote from n1</c>.</param>
/// <param name="Why">What the role made of it; empty if nothing changed.</param>
/// <param name="Sends">What it sent; empty for nothing.</param>
/// <param name="Highlight">Its mark in pictures.</param>
public sealed record ToldTurn(string Role, string What, string Why, string Sends, Highlight? Highlight)
{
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
}
