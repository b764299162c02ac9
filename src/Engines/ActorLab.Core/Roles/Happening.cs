namespace ActorLab.Core;

/// <summary>
/// One turn, as observers and highlights see it. If <c>OverReliableLinks</c> wrapped the roles in links, the states
/// and users' operations are unwrapped, but messages between roles still appear as frames.
/// </summary>
/// <param name="Where">The address of the role that took the turn.</param>
/// <param name="Input">What triggered the turn.</param>
/// <param name="Before">The state before the turn; null at a boot.</param>
/// <param name="After">The state after the turn.</param>
/// <param name="Effects">The effects that the role requested.</param>
public sealed record Happening(Address Where, Input Input, object? Before, object After, IReadOnlyList<Effect> Effects)
{
    /// <summary>The message that started the turn; null for a timer or a boot.</summary>
    public object? Received => (Input as Input.Deliver)?.Message;

    /// <summary>What the turn read from its clock, for figures. Observers get turns without it.</summary>
    public ClockInterval? ClockRead { get; init; }

    /// <summary>Its place in the trace of a simulation, also for figures only.</summary>
    public long TraceIndex { get; init; }

    /// <summary>The last message of this type that the turn sent; null if it sent none.</summary>
    public T? Sent<T>()
        where T : class => Effects.OfType<Effect.Send>().Select(send => send.Message).OfType<T>().LastOrDefault();
}
