namespace ActorLab.Agent;

/// <summary>Strikes a journal's calls inside its circuit breaker, where the faults of a real database would.</summary>
internal sealed class JournalFaults
{
    /// <summary>Long enough for a reply that did not wait for the write to reach its client.</summary>
    private static readonly TimeSpan KillAfter = TimeSpan.FromMilliseconds(200);

    private long _writes;
    private long _struck;

    /// <summary>Null for a healthy journal.</summary>
    public JournalFault? Fault { get; set; }

    /// <summary>How long a call takes, for a simulated database, which would take no time at all. Null for a real one.</summary>
    public Func<TimeSpan>? Latency { get; set; }

    public long Writes => Interlocked.Read(ref _writes);

    /// <summary>The calls that were delayed or failed.</summary>
    public long Struck => Interlocked.Read(ref _struck);

    /// <summary>The journal's own code runs at once or never, so it stays on its actor's thread.</summary>
    public async Task<T> Write<T>(Func<Task<T>> write)
    {
        Interlocked.Increment(ref _writes);
        var fault = Fault;
        if (fault?.Kill == KillPoint.BeforeWrite)
        {
            await Task.Delay(KillAfter).ConfigureAwait(false);
            Kill("before a write was stored");
        }

        var result = await Read(write).ConfigureAwait(false);
        if (fault?.Kill == KillPoint.AfterWrite)
        {
            Kill("after a write was stored, before it was acknowledged");
        }

        if (fault?.Delay > TimeSpan.Zero)
        {
            Interlocked.Increment(ref _struck);
            await Task.Delay(fault.Delay).ConfigureAwait(false);
        }

        return result;
    }

    public Task<T> Read<T>(Func<Task<T>> read)
    {
        if (Fault?.Fails != true)
        {
            return Latency is null ? read() : Late(read(), Latency());
        }

        Interlocked.Increment(ref _struck);
        return Task.FromException<T>(new IOException("The lab makes this journal fail."));
    }

    private static async Task<T> Late<T>(Task<T> call, TimeSpan latency)
    {
        var result = await call.ConfigureAwait(false);
        await Task.Delay(latency).ConfigureAwait(false);
        return result;
    }

    private static void Kill(string when)
    {
        AgentEvent.Tell(AgentEventKind.Killed, "", when);
        CurrentProcess.Kill();
    }
}
