namespace ActorLab.Core;

/// <summary>What a <see cref="FaultAction.Database"/> does. No value is 0, so a plan must name one.</summary>
public enum DatabaseTrouble
{
    /// <summary>Every request reaches the server late.</summary>
    Slow = 1,

    /// <summary>The <c>COMMIT</c> of a transaction that has written reaches the server late.</summary>
    LateCommit,

    /// <summary>Nothing gets through in either direction, and connections stay open.</summary>
    Cut,

    /// <summary>The server ends every session, and refuses new ones.</summary>
    Restart,

    /// <summary>A connection is reset at its next request inside a transaction.</summary>
    BrokenTransaction,

    /// <summary>A commit succeeds, and its connection is reset before the answer.</summary>
    LostAnswer,
}
