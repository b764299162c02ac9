using Akka.Dispatch;

namespace ActorLab.BrowserCluster;

/// <summary>The fixed number of threads of a dispatcher. While blocked handlers have them all, its other work waits.</summary>
internal sealed class ThreadLimit(int threads, LoopProcess process)
{
    private readonly Queue<IRunnable> _waiting = new();
    private int _taken;

    public void Post(IRunnable work) => EventLoop.Current.Post(process, new Action(() =>
    {
        _waiting.Enqueue(work);
        RunNext();
    }));

    public void Take() => _taken++;

    public void Release()
    {
        _taken--;
        if (_waiting.Count > 0)
        {
            EventLoop.Current.Post(process, new Action(RunNext));
        }
    }

    private void RunNext()
    {
        if (_taken >= threads || !_waiting.TryDequeue(out var work))
        {
            return;
        }

        Take();
        try
        {
            work.Run();
        }
        finally
        {
            Release();
        }
    }
}

/// <summary>A dispatcher that may have a <see cref="ThreadLimit"/>.</summary>
internal interface ILimitedDispatcher
{
    /// <summary>Null if it has as many threads as it needs.</summary>
    ThreadLimit? Limit { get; }
}
