namespace ActorLab.Checking;

/// <summary>
/// A command for one of the built-in objects, such as a register or a queue. Values are strings; null is the value before any write.
/// </summary>
public abstract record ObjectCommand
{
    /// <summary>The key of the object that the command addresses.</summary>
    public string Key { get; init; } = "";

    /// <summary>Answered with <see cref="ObjectReply.Value"/>.</summary>
    public sealed record Read : ObjectCommand;

    public sealed record Write(string? Value) : ObjectCommand;

    /// <summary>Answered with <see cref="ObjectReply.Swapped"/>.</summary>
    public sealed record CompareAndSet(string? Expected, string? Value) : ObjectCommand;

    /// <summary>Adds to the end of a value.</summary>
    public sealed record Append(string Value) : ObjectCommand;

    public sealed record Delete : ObjectCommand;

    public sealed record Acquire : ObjectCommand;

    public sealed record Release : ObjectCommand;

    public sealed record Enqueue(string? Value) : ObjectCommand;

    /// <summary>Answered with <see cref="ObjectReply.Value"/>, or <see cref="ObjectReply.Empty"/>.</summary>
    public sealed record Dequeue : ObjectCommand;
}

/// <summary>The reply to an <see cref="ObjectCommand"/>.</summary>
public abstract record ObjectReply
{
    public static readonly ObjectReply Ok = new Done();

    public sealed record Done : ObjectReply;

    public sealed record Value(string? Text) : ObjectReply;

    /// <param name="Succeeded">False when the value was not the expected one, so that nothing changed.</param>
    public sealed record Swapped(bool Succeeded) : ObjectReply;

    /// <summary>There was nothing in the queue.</summary>
    public sealed record Empty : ObjectReply;
}
