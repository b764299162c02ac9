namespace ActorLab.Core;

/// <summary>What a client role reports about one of its operations, which it numbers from 1.</summary>
public abstract record HistoryEvent(long Operation)
{
    public sealed record Invoked(long Operation, object Command) : HistoryEvent(Operation);

    /// <summary>The end of an operation.</summary>
    /// <param name="Operation">The number given at the invocation.</param>
    /// <param name="Outcome">How it ended.</param>
    /// <param name="Reply">The reply of the service, when the outcome is <see cref="Core.Outcome.Ok"/>.</param>
    /// <param name="Reason">Why the outcome is not <see cref="Core.Outcome.Ok"/>, as a sentence; empty if it is.</param>
    public sealed record Completed(long Operation, Outcome Outcome, object? Reply, string Reason) : HistoryEvent(Operation);
}
