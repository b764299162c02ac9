namespace ActorLab.Seeded;

/// <summary>One thread's wait for any or all of some handles. Any thread of the run may try to end it.</summary>
internal sealed class HandleWait(WaitHandle[] handles, bool needsAll)
{
    private readonly Thread _thread = Thread.CurrentThread;
    private readonly SimulatedMutex?[] _mutexes = Array.ConvertAll(handles, SimulatedMutex.Of);
    private int _signalled = WaitHandle.WaitTimeout;
    private int? _abandoned;

    /// <summary>What is signalled when one of its events or semaphores changes.</summary>
    public object[] Subjects => [.. handles.Select(handle => handle.SafeWaitHandle)];

    /// <summary>The first of its mutexes; null if it has none.</summary>
    public SimulatedMutex? Mutex => Array.Find(_mutexes, mutex => mutex is not null);

    /// <summary>A real mutex would be taken by whichever thread tries to end the wait.</summary>
    public bool HasRealMutex => handles.Where((handle, at) => handle is Mutex && _mutexes[at] is null).Any();

    /// <summary>Takes what it waits for, if it can.</summary>
    public bool TryEnd()
    {
        using var outside = new HookSwitch.Off();
        if (Mutex is null)
        {
            _signalled = needsAll ? (WaitHandle.WaitAll(handles, 0) ? 0 : WaitHandle.WaitTimeout) : WaitHandle.WaitAny(handles, 0);
        }
        else if (needsAll)
        {
            TryTakeAll();
        }
        else
        {
            TryTakeFirst();
        }

        return _signalled != WaitHandle.WaitTimeout;
    }

    /// <returns>What <see cref="WaitHandle.WaitAny(WaitHandle[])"/> would.</returns>
    /// <exception cref="AbandonedMutexException">It has taken a mutex whose owner had ended.</exception>
    public int Result() => _abandoned is { } at ? throw new AbandonedMutexException(at, handles[at]) : _signalled;

    private void TryTakeAll()
    {
        var others = handles.Where((_, at) => _mutexes[at] is null).ToArray();
        if (Array.TrueForAll(_mutexes, mutex => mutex?.IsFreeFor(_thread) != false) && (others is [] || WaitHandle.WaitAll(others, 0)))
        {
            _signalled = 0;
            for (var at = 0; at < handles.Length; at++)
            {
                Take(at);
            }
        }
    }

    private void TryTakeFirst()
    {
        for (var at = 0; at < handles.Length; at++)
        {
            if (_mutexes[at]?.IsFreeFor(_thread) ?? handles[at].WaitOne(0))
            {
                _signalled = at;
                Take(at);
                return;
            }
        }
    }

    private void Take(int at)
    {
        if (_mutexes[at] is { IsAbandoned: true })
        {
            _abandoned ??= at;
        }

        _mutexes[at]?.Take(_thread);
    }
}
