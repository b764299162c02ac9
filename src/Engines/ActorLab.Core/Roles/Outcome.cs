namespace ActorLab.Core;

/// <summary>How an operation ended, as its client knows it.</summary>
public enum Outcome
{
    /// <summary>The operation took effect between its invocation and its completion.</summary>
    Ok,

    /// <summary>The operation did not take effect and never will.</summary>
    Failed,

    /// <summary>The operation may take effect at any time after its invocation, or never.</summary>
    Unknown,
}
