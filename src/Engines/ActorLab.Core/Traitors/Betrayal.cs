namespace ActorLab.Core;

/// <summary>How a traitor chooses what to send.</summary>
public enum Betrayal
{
    /// <summary>Each message may be the truth, any lie, or nothing. The checker tries them all; the other hosts choose at random.</summary>
    Anything,

    /// <summary>The traitor receives messages but sends none.</summary>
    Silent,

    /// <summary>The traitor tells the truth to every second role, always the same ones, and lies to the others.</summary>
    TwoFaced,

    /// <summary>The traitor repeats a message that it received earlier instead of sending the correct one.</summary>
    Replaying,

    /// <summary>The traitor always lies.</summary>
    Corrupting,
}

/// <summary>Returns the messages that a traitor may send instead of the correct one. There must be finitely many.</summary>
/// <typeparam name="TMessage">The messages of the algorithm.</typeparam>
/// <param name="to">The receiver.</param>
/// <param name="truth">The message that a loyal role would send.</param>
/// <returns>The possible lies. It does no harm to include the truth.</returns>
public delegate IEnumerable<TMessage> Lies<TMessage>(Address to, TMessage truth)
    where TMessage : class;
