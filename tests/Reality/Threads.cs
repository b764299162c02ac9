using System.Collections.Concurrent;
using System.Diagnostics;
using static Reality.Program;

namespace Reality;

/// <summary>Threads, pools, locks, waits and timers.</summary>
public static class Threads
{
    private static readonly AsyncLocal<int> Flow = new();

    [ThreadStatic]
    private static int _mine;

    public static string A_thread_has_its_name_its_statics_and_its_starters_context()
    {
        (_mine, Flow.Value) = (1, 7);
        var seen = "";
        var thread = new Thread(argument => seen = $"{Thread.CurrentThread.Name} {_mine} {Flow.Value} {argument}") { Name = "own" };
        var before = $"{thread.ThreadState} {Try(thread.Join)}";
        thread.Start("x");
        thread.Join();
        return $"{before}, {seen}, {thread.ThreadState} {thread.IsAlive} {Try(() => thread.Start())}";
    }

    public static string A_join_times_out_while_the_thread_waits()
    {
        using var go = new ManualResetEvent(false);
        var thread = new Thread(() => go.WaitOne());
        thread.Start();
        var early = $"{thread.Join(20)} {thread.IsAlive}";
        go.Set();
        return $"{early} {thread.Join(Timeout.Infinite)}";
    }

    public static string A_long_running_task_drains_a_bounded_collection()
    {
        using var queue = new BlockingCollection<int>(2);
        var reader = Task.Factory.StartNew(
            () => string.Concat(queue.GetConsumingEnumerable()), default, TaskCreationOptions.LongRunning, TaskScheduler.Default);
        for (var number = 0; number < 9; number++)
        {
            queue.Add(number);
        }

        queue.CompleteAdding();
        return reader.Result;
    }

    public static string A_spinning_thread_lets_another_set_its_flag()
    {
        var isSet = false;
        new Thread(() => Volatile.Write(ref isSet, true)).Start();
        while (!Volatile.Read(ref isSet))
        {
            Thread.Yield();
        }

        return "set";
    }

    public static string So_does_one_that_keeps_throwing()
    {
        var isSet = false;
        new Thread(() => Volatile.Write(ref isSet, true)).Start();
        while (Try(() => Volatile.Read(ref isSet) ? "set" : throw new InvalidOperationException()) != "set")
        {
        }

        return "set";
    }

    public static string So_does_one_that_polls_a_token()
    {
        var stop = new CancellationTokenSource();
        new Thread(stop.Cancel).Start();
        while (!stop.Token.IsCancellationRequested)
        {
        }

        return "cancelled";
    }

    public static string Locks_keep_threads_apart()
    {
        var (monitor, gate, inside, most) = (new object(), new Lock(), 0, 0);
        using var readWrite = new ReaderWriterLockSlim();
        using var semaphore = new Semaphore(1, 1);
        (Action Enter, Action Exit)[] kinds =
        [
            (() => Monitor.Enter(monitor), () => Monitor.Exit(monitor)), (gate.Enter, gate.Exit),
            (readWrite.EnterWriteLock, readWrite.ExitWriteLock), (() => semaphore.WaitOne(), () => semaphore.Release()),
        ];
        foreach (var (enter, exit) in kinds)
        {
            OnThreads(3, () =>
            {
                enter();
                most = Math.Max(most, ++inside);
                Thread.Sleep(2);
                inside--;
                exit();
            });
        }

        return $"{most}";
    }

    public static string A_barrier_and_a_countdown_wait_for_all()
    {
        using var barrier = new Barrier(3);
        using var countdown = new CountdownEvent(3);
        OnThreads(3, () =>
        {
            barrier.SignalAndWait();
            countdown.Signal();
            countdown.Wait();
        });
        return $"{barrier.CurrentPhaseNumber} {countdown.CurrentCount}";
    }

    public static string An_auto_reset_event_wakes_one_wait()
    {
        using var first = new AutoResetEvent(false);
        using var second = new AutoResetEvent(false);
        using var timer = new Timer(_ => second.Set(), null, 10, Timeout.Infinite);
        return $"{WaitHandle.WaitAny([first, second])} {second.WaitOne(5)} {WaitHandle.WaitAll([first, second], 5)}";
    }

    public static string No_wait_ends_early()
    {
        var gate = new object();
        Action[] waits =
        [
            () => Thread.Sleep(30), () => new SemaphoreSlim(0).Wait(30), () => new ManualResetEventSlim().Wait(30),
            () => new TaskCompletionSource().Task.Wait(30), () => SpinWait.SpinUntil(() => false, 30), () => Task.Delay(30).Wait(),
            () => new CancellationTokenSource(30).Token.WaitHandle.WaitOne(),
            () => new PeriodicTimer(TimeSpan.FromMilliseconds(30)).WaitForNextTickAsync().AsTask().Wait(),
            () =>
            {
                lock (gate)
                {
                    Monitor.Wait(gate, 30);
                }
            },
        ];
        return string.Join(' ', waits.Select(wait =>
        {
            var began = Stopwatch.GetTimestamp();
            wait();
            return Stopwatch.GetElapsedTime(began).TotalMilliseconds > 10;
        }));
    }

    public static async Task<string> A_parallel_loop_overlaps_its_bodies()
    {
        var bothInside = new TaskCompletionSource();
        var inside = 0;
        await Parallel.ForEachAsync([1, 2], async (_, _) =>
        {
            if (Interlocked.Increment(ref inside) == 2)
            {
                bothInside.SetResult();
            }

            await bothInside.Task;
        });
        return $"several processors: {Environment.ProcessorCount > 1}";
    }

    public static async Task<string> Context_flows_to_tasks_but_not_to_unsafe_work()
    {
        Flow.Value = 7;
        var unsafely = new TaskCompletionSource<int>();
        ThreadPool.UnsafeQueueUserWorkItem(_ => unsafely.SetResult(Flow.Value), null);
        return $"{await Task.Run(() => Flow.Value)} {await unsafely.Task}";
    }

    public static async Task<string> Work_of_the_pool_knows_where_it_runs() =>
        $"{await Task.Run(() => Thread.CurrentThread.IsThreadPoolThread)}";

    public static string Misuse_throws() =>
        $"{Try(() => Monitor.Pulse(new object()))} {Try(() => Thread.Sleep(-2))} {Try(() => new Semaphore(1, 1).Release())}";

    private static void OnThreads(int count, ThreadStart body)
    {
        var threads = Enumerable.Range(0, count).Select(_ => new Thread(body)).ToList();
        threads.ForEach(thread => thread.Start());
        threads.ForEach(thread => thread.Join());
    }
}
