namespace ActorLab.Cluster;

/// <summary>
/// How many bytes of messages a trace may keep alive. A follower under load has few events, but each is a batch of hundreds of
/// objects. A full trace of those would be most of its heap, and every full collection would have to trace it.
/// </summary>
/// <param name="maxBytes">The limit for a node that is not under load.</param>
/// <param name="busyBytes">The limit under load. Load means more than that much a second.</param>
internal sealed class TraceBudget(long maxBytes, long busyBytes)
{
    /// <summary>A shorter burst, such as a follower catching up, must not push out the fault that caused it.</summary>
    private const int MinBusySeconds = 3;

    private const long SecondMicros = 1_000_000;

    private long _second;
    private long _bytes;
    private int _busySeconds;

    /// <summary>Counts an event, and returns the limit that follows from the seconds before it.</summary>
    /// <param name="at">See <see cref="TraceRing.Now"/>. Events may come slightly out of order.</param>
    /// <param name="bytes">The size of its message, or 0.</param>
    public long LimitAfter(long at, int bytes)
    {
        var second = at / SecondMicros;
        if (second > _second)
        {
            _busySeconds = second == _second + 1 && _bytes > busyBytes ? _busySeconds + 1 : 0;
            (_second, _bytes) = (second, 0);
        }

        _bytes += bytes;
        return _busySeconds >= MinBusySeconds ? Math.Min(busyBytes, maxBytes) : maxBytes;
    }
}
