namespace ActorLab.Cluster;

/// <summary>What others may see of a role of this node: nothing that is ahead of its disk. Safe for any thread.</summary>
public sealed class HostedRole(Address address, Func<object, object, string?>? becomes = null)
{
    private readonly TaskCompletionSource _settled = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile Phase _phase = new(0, false, null, false);
    private volatile object? _durableState;
    private volatile Exchange? _lastExchange;
    private long _commits;
    private long _turns;

    public Address Address => address;

    /// <summary>Of the present boot; 0 before the first.</summary>
    public long Incarnation => _phase.Incarnation;

    public bool Running => _phase.Running;

    /// <summary>Why the role stopped for good; null while it did not.</summary>
    public string? HaltReason => _phase.HaltReason;

    /// <summary>Why it crashed, though the process did not; null once it has run again for some seconds.</summary>
    public string? Broke { get; private set; }

    /// <summary>Why it runs and yet cannot work: its entities' journal takes nothing. Null while that works.</summary>
    internal string? Stalled { get; set; }

    /// <summary>Why it cannot work now, as a sentence; null if it can.</summary>
    public string? Trouble => HaltReason ?? Stalled ?? (!Running && Broke is { } why ? $"{address} failed and boots again: {why}" : null);

    /// <summary>Whether it halted because what it had kept cannot be read.</summary>
    public bool Damaged => _phase.Damaged;

    /// <summary>The last state whose disk is durable; null before the first boot and while the role is down.</summary>
    public object? DurableState => _durableState;

    /// <summary>Journal events written in this process.</summary>
    public long Commits => Interlocked.Read(ref _commits);

    /// <summary>Turns with a changed disk in those.</summary>
    public long DurableTurns => Interlocked.Read(ref _turns);

    /// <summary>Ends when the role ran for the first time, or halted.</summary>
    public Task Settled => _settled.Task;

    internal void Runs(long incarnation)
    {
        _phase = new Phase(incarnation, true, null, false);
        _settled.TrySetResult();
    }

    internal RoleCounts Counts { get; } = new();

    internal Gathering Gathering { get; } = new();

    /// <summary>Null unless the role has been asked something since its boot.</summary>
    internal Exchange? LastExchange => _lastExchange;

    internal void Reports(HistoryEvent reported) => _lastExchange = Exchange.After(_lastExchange, reported);

    internal void Shows(object state)
    {
        if (becomes is not null && _durableState is { } before && becomes(ReliableLinks.RoleState(before), ReliableLinks.RoleState(state)) is { } what)
        {
            Counts.Become(what);
        }

        _durableState = state;
    }

    internal void Wrote(int turns)
    {
        Interlocked.Increment(ref _commits);
        Interlocked.Add(ref _turns, turns);
    }

    internal void IsDown()
    {
        _durableState = null;
        _lastExchange = null;
        _phase = _phase with { Running = false };
    }

    internal void Breaks(string reason) => Broke = reason;

    internal void Resumes() => _phase = _phase with { HaltReason = null };

    internal void HasRecovered() => Broke = null;

    internal void Halts(string reason, bool damaged)
    {
        _phase = _phase with { Running = false, HaltReason = reason, Damaged = damaged };
        _settled.TrySetResult();
    }

    private sealed record Phase(long Incarnation, bool Running, string? HaltReason, bool Damaged);
}
