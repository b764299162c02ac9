using System.Collections.Concurrent;
using System.Collections.Immutable;

namespace ActorLab.Agent;

/// <summary>Strikes a journal's calls inside its circuit breaker, where the faults of a real database would.</summary>
public sealed class JournalFaults
{
    private const string Failure = "The lab makes this journal fail.";

    /// <summary>Long enough for a reply that did not wait for the write to reach its client.</summary>
    private static readonly TimeSpan KillAfter = TimeSpan.FromMilliseconds(200);

    private readonly ConcurrentDictionary<(string, string), bool> _stored = [];
    private long _rejected;
    private long _writes;
    private long _struck;

    /// <summary>Null for a healthy journal.</summary>
    public JournalFault? Fault { get; set; }

    /// <summary>Asked with the persistence ids of each write. A fault that it gives strikes only that write.</summary>
    public Func<string[], JournalFault?>? FaultOfWrite { get; set; }

    /// <summary>How long a call takes, for a simulated database, which would take no time at all. Null for a real one.</summary>
    public Func<TimeSpan>? Latency { get; set; }

    /// <inheritdoc cref="AgentConfig.ListsStored"/>
    public bool ListsStored { get; set; }

    /// <summary>Told the persistence ids and the task of each write that is handed to the store.</summary>
    public Action<string[], Task>? Storing { get; set; }

    /// <summary>For a node that shares its process: ends the node, and then fails. Null if the process is killed.</summary>
    public Func<Task>? EndNode { get; init; }

    public bool WasCalled { get; private set; }

    public long Rejected => Interlocked.Read(ref _rejected);

    public long Writes => Interlocked.Read(ref _writes);

    /// <summary>The calls that were delayed or failed.</summary>
    public long Struck => Interlocked.Read(ref _struck);

    /// <summary>The journal's own code runs at once or never, so it stays on its actor's thread.</summary>
    /// <param name="journal">Its section.</param>
    /// <param name="ids">The persistence id of each atomic write.</param>
    /// <param name="write">Stores them, and returns the rejections.</param>
    public async Task<IImmutableList<Exception>> Write(string journal, string[] ids, Func<Task<IImmutableList<Exception>>> write)
    {
        Interlocked.Increment(ref _writes);
        var aimed = FaultOfWrite?.Invoke(ids);
        if (aimed?.Fails == true)
        {
            throw new IOException("The lab makes this write fail.");
        }

        var fault = aimed ?? Fault;
        if (fault?.Rejects == true && !ids.Any(IsOfSharding))
        {
            Interlocked.Increment(ref _rejected);
            IImmutableList<Exception> rejections = [.. ids.Select(_ => new IOException("The lab makes this journal reject."))];
            return await Read(() => Task.FromResult(rejections)).ConfigureAwait(false);
        }

        foreach (var id in ids.Where(id => ListsStored && _stored.TryAdd((journal, id), true)))
        {
            AgentEvent.Tell(AgentEventKind.Stored, journal, id);
        }

        if (fault?.Kill == KillPoint.BeforeWrite)
        {
            await Task.Delay(KillAfter).ConfigureAwait(false);
            await Kill("before a write was stored").ConfigureAwait(false);
        }

        var result = await Read(() =>
        {
            var storing = write();
            Storing?.Invoke(ids, storing);
            return storing;
        }).ConfigureAwait(false);
        if (fault?.Kill == KillPoint.AfterWrite)
        {
            await Kill("after a write was stored, before it was acknowledged").ConfigureAwait(false);
        }

        if (fault?.Delay > TimeSpan.Zero)
        {
            Interlocked.Increment(ref _struck);
            await Task.Delay(fault.Delay).ConfigureAwait(false);
        }

        return result;
    }

    /// <exception cref="IOException">The journal fails.</exception>
    public void Connect()
    {
        if (Fault?.Fails == true)
        {
            throw new IOException(Failure);
        }
    }

    public Task<T> Read<T>(Func<Task<T>> read)
    {
        WasCalled = true;
        if (Fault?.Fails != true)
        {
            return Latency is null ? read() : Late(read(), Latency());
        }

        Interlocked.Increment(ref _struck);
        return Task.FromException<T>(new IOException(Failure));
    }

    /// <summary>A journal rejects what it cannot serialize. Akka relies on that never happening to sharding's own events.</summary>
    private static bool IsOfSharding(string id) =>
        id.StartsWith("/system/sharding/", StringComparison.Ordinal) || id.StartsWith("/sharding/", StringComparison.Ordinal);

    private static async Task<T> Late<T>(Task<T> call, TimeSpan latency)
    {
        var result = await call.ConfigureAwait(false);
        await Task.Delay(latency).ConfigureAwait(false);
        return result;
    }

    private Task Kill(string when)
    {
        if (EndNode is not null)
        {
            return EndNode();
        }

        AgentEvent.Tell(AgentEventKind.Killed, "", when);
        CurrentProcess.Kill();
        return Task.CompletedTask;
    }
}
