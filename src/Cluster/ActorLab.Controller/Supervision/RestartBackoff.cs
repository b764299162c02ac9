namespace ActorLab.Controller;

/// <summary>How long an orchestrator waits before it starts a node again. The wait doubles while the node keeps ending soon.</summary>
public sealed class RestartBackoff
{
    private static readonly TimeSpan First = TimeSpan.FromSeconds(1), Longest = TimeSpan.FromSeconds(32);

    /// <summary>A process that has run this long has started well.</summary>
    private static readonly TimeSpan Healthy = TimeSpan.FromSeconds(10);

    private TimeSpan _wait;
    private TimeSpan _due;

    /// <summary>The node's process has ended by itself.</summary>
    /// <param name="now">On any clock that does not go back.</param>
    /// <param name="uptime">How long the process ran.</param>
    /// <returns>How long to wait.</returns>
    public TimeSpan Ended(TimeSpan now, TimeSpan uptime)
    {
        _wait = uptime >= Healthy ? First : TimeSpan.FromTicks(Math.Clamp(2 * _wait.Ticks, First.Ticks, Longest.Ticks));
        _due = now + _wait;
        return _wait;
    }

    /// <summary>Whether the node keeps ending, so that not even the healing starts it yet.</summary>
    public bool HoldsBack(TimeSpan now) => _wait > First && now < _due;
}
