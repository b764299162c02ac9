namespace Depot;

/// <summary>What the setting <c>MISTAKE</c> can switch on, one at a time: see docs/applications/application-mistakes.md.</summary>
public enum Mistake
{
    None,
    StaleCache,
    LeaseRanOut,
    RetryAfterReset,
    RenameBeforeSync,
    ErrorEndsStream,
}
