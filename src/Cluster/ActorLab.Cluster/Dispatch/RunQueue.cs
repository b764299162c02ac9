using System.Collections.Concurrent;
using System.Diagnostics;
using System.Runtime.CompilerServices;

namespace ActorLab.Cluster;

/// <summary>
/// The actors that a pool thread has woken and will run itself, once the current one returns. A message passes about ten actors
/// between socket, disk and socket, and waking a thread costs more than most of them do.
/// </summary>
internal sealed class RunQueue
{
    /// <summary>After this long, what is left goes to the pool, so that other work gets the thread and idle cores help.</summary>
    private static readonly TimeSpan Slice = TimeSpan.FromMilliseconds(2);

    /// <summary>The longest that actors wait behind one that blocks without calling <see cref="HandOver"/>.</summary>
    private static readonly TimeSpan RescueEach = TimeSpan.FromMilliseconds(25);

    private static readonly ConcurrentDictionary<Thread, RunQueue> All = new();

    [ThreadStatic]
    private static RunQueue? _ofThread;

    private readonly ConcurrentQueue<IThreadPoolWorkItem> _waiting = new();
    private bool _isRunning;

    static RunQueue() => new Thread(Rescue) { IsBackground = true, Name = "Actor rescue" }.UnsafeStart();

    /// <summary>Runs the work later: on this thread if it is inside <see cref="Run"/>, otherwise on the pool.</summary>
    public static void Schedule(IThreadPoolWorkItem work)
    {
        if (_ofThread is { _isRunning: true } queue)
        {
            queue._waiting.Enqueue(work);
        }
        else
        {
            ToPool(work);
        }
    }

    /// <summary>
    /// Await this before telling an actor: the method goes on at once, and when it next has to wait, its thread runs the actors that it
    /// woke. So a connection is already reading again by then, and an actor that blocks does not hold it up.
    /// </summary>
    public static Entrance Enter() => default;

    /// <summary>Call before blocking: other threads take over what this one was going to run.</summary>
    public static void HandOver() => _ofThread?.EmptyIntoPool();

    private static void Run<T>(Action<T> first, T state)
    {
        var queue = _ofThread ??= All.GetOrAdd(Thread.CurrentThread, new RunQueue());
        queue._isRunning = true;
        try
        {
            var began = Stopwatch.GetTimestamp();
            first(state);
            while (Stopwatch.GetElapsedTime(began) < Slice && queue._waiting.TryDequeue(out var next))
            {
                next.Execute();
            }
        }
        finally
        {
            queue._isRunning = false;
            queue.EmptyIntoPool();
        }
    }

    private static void ToPool(IThreadPoolWorkItem work) =>
        ThreadPool.UnsafeQueueUserWorkItem(static work => Run(static first => first.Execute(), work), work, preferLocal: false);

    /// <summary>Empties every queue, stuck or not: a needless wake-up now and then is cheaper than telling the two apart.</summary>
    private static void Rescue()
    {
        while (true)
        {
            Thread.Sleep(RescueEach);
            foreach (var (thread, queue) in All)
            {
                queue.EmptyIntoPool();
                if (!thread.IsAlive)
                {
                    All.TryRemove(thread, out _);
                }
            }
        }
    }

    private void EmptyIntoPool()
    {
        while (_waiting.TryDequeue(out var work))
        {
            ToPool(work);
        }
    }

    /// <summary>See <see cref="Enter"/>.</summary>
    internal readonly struct Entrance : INotifyCompletion
    {
        public bool IsCompleted => _ofThread is { _isRunning: true } || !Thread.CurrentThread.IsThreadPoolThread;

        public Entrance GetAwaiter() => this;

        public void OnCompleted(Action continuation) => Run(static rest => rest(), continuation);

        public void GetResult()
        {
        }
    }
}
