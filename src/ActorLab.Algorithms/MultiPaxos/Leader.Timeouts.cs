namespace ActorLab.Algorithms.MultiPaxos;

/// <content>How long a leader waits.</content>
public partial class Leader
{
    private const int BytesPerTimeout = 128 << 10;
    private const int MaxTimeouts = 16;

    /// <summary>
    /// Large commands take long to send and to store. With the usual timeouts, each ballot would be given up before its answers arrive,
    /// and the next one would have the same commands to move.
    /// </summary>
    private static Timer AllowingFor(long bytes, Timer timer)
    {
        var factor = Math.Min(1 + (bytes / BytesPerTimeout), MaxTimeouts);
        return factor == 1 ? timer : Timer.Between(timer.Name, timer.Earliest * factor, timer.Latest * factor);
    }
}
