namespace ActorLab.Core;

/// <summary>Something that a role asked its host to do after the turn. A turn lists its effects in the order they were requested.</summary>
public abstract record Effect
{
    private Effect()
    {
    }

    /// <summary>Sends a message.</summary>
    /// <param name="To">The receiver.</param>
    /// <param name="Message">The message to send.</param>
    /// <param name="Early">
    /// Whether it may be sent before the disk is written: see <see cref="Turn{TMessage}.TellBeforeDisk(Address, TMessage)"/>.
    /// </param>
    public sealed record Send(Address To, object Message, bool Early = false) : Effect;

    public sealed record StartTimer(Timer Timer) : Effect;

    public sealed record CancelTimer(string Name) : Effect;

    public sealed record StartWork(IWork Work) : Effect;

    public sealed record CancelWork(string Name) : Effect;

    /// <summary>A comment for traces and diagrams. It has no effect on the algorithm.</summary>
    public sealed record Note(string Text) : Effect
    {
        /// <summary>Whether a traitor notes a lie or a silence.</summary>
        public bool IsOfBetrayal { get; init; }

        /// <summary>The receiver of the lie; null if it notes none.</summary>
        internal Address? LiesTo { get; init; }
    }

    /// <summary>An invocation or a completion for the client history.</summary>
    public sealed record Report(HistoryEvent Event) : Effect;
}
