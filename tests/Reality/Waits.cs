using System.Diagnostics;
using static Reality.Program;

namespace Reality;

/// <summary>Mutexes, interrupts and registered waits, and what a process reads of its own use of the machine.</summary>
public static class Waits
{
    public static string A_mutex_keeps_other_threads_out_until_its_last_release()
    {
        using var mutex = new Mutex(initiallyOwned: true);
        mutex.WaitOne();
        var whileHeld = OnThread(() => $"{mutex.WaitOne(10)} {Try(mutex.ReleaseMutex)}");
        var waiting = Task.Factory.StartNew(() => mutex.WaitOne() && Try(mutex.ReleaseMutex) == "done", TaskCreationOptions.LongRunning);
        mutex.ReleaseMutex();
        var isEarly = waiting.Wait(20);
        mutex.ReleaseMutex();
        return $"{whileHeld} {isEarly} {waiting.Result}";
    }

    public static string A_named_mutex_exists_while_it_is_open()
    {
        var name = $"reality-{Guid.NewGuid():N}";
        var first = new Mutex(initiallyOwned: true, name, out var isNew);
        var second = new Mutex(initiallyOwned: true, name, out var isNewAgain);
        var other = OnThread(() => $"{second.WaitOne(0)}");
        first.ReleaseMutex();
        first.Dispose();
        second.Dispose();
        return $"{isNew} {isNewAgain} {other} {Mutex.TryOpenExisting(name, out _)} {Try(() => Mutex.OpenExisting(name))}";
    }

    public static string A_thread_that_ends_abandons_its_mutex()
    {
        using var mutex = new Mutex();
        OnThread(() => $"{mutex.WaitOne()}");
        return $"{Try(() => mutex.WaitOne())} {Try(mutex.ReleaseMutex)}";
    }

    public static string A_wait_for_several_handles_may_include_a_mutex()
    {
        using var mutex = new Mutex();
        using var signal = new AutoResetEvent(false);
        var without = WaitHandle.WaitAll([mutex, signal], 5);
        var first = WaitHandle.WaitAny([signal, mutex]);
        signal.Set();
        return $"{without} {first} {WaitHandle.WaitAll([mutex, signal])} {Try(mutex.ReleaseMutex)} {Try(mutex.ReleaseMutex)}";
    }

    public static string An_interrupt_ends_a_wait_or_the_next_one()
    {
        var gate = new object();
        Action[] waits =
        [
            () => Thread.Sleep(Timeout.Infinite), () => new ManualResetEvent(false).WaitOne(), () => new SemaphoreSlim(0).Wait(),
            () => Monitor.Enter(gate),
        ];
        lock (gate)
        {
            return string.Join(' ', waits.SelectMany(wait => new[] { Interrupted(wait, 0), Interrupted(wait, afterMillis: 10) }));
        }
    }

    public static async Task<string> A_registered_wait_calls_back_until_it_is_ended()
    {
        using var signal = new AutoResetEvent(false);
        using var done = new ManualResetEvent(false);
        var calls = System.Threading.Channels.Channel.CreateUnbounded<bool>();
        ThreadPool.RegisterWaitForSingleObject(signal, (_, timedOut) => calls.Writer.TryWrite(timedOut), null, 10, executeOnlyOnce: true);
        var seen = $"{await calls.Reader.ReadAsync()}";
        var repeating = ThreadPool.RegisterWaitForSingleObject(signal, (_, timedOut) => calls.Writer.TryWrite(timedOut), null, -1, false);
        for (var round = 0; round < 2; round++)
        {
            signal.Set();
            seen += $" {await calls.Reader.ReadAsync()}";
        }

        return $"{seen} {repeating.Unregister(done)} {done.WaitOne()} {repeating.Unregister(null)} {signal.Set() && signal.WaitOne(0)}";
    }

    public static string The_numbers_of_memory_and_processor_make_sense()
    {
        var collections = GC.CollectionCount(0);
        GC.Collect(0);
        var memory = GC.GetGCMemoryInfo();
        using var own = Process.GetCurrentProcess();
        bool[] claims =
        [
            GC.CollectionCount(0) > collections, GC.GetTotalMemory(false) > 0, memory.HeapSizeBytes < memory.TotalAvailableMemoryBytes,
            Environment.WorkingSet > 0, Environment.CpuUsage.TotalTime > TimeSpan.Zero, own.WorkingSet64 > 0,
            own.TotalProcessorTime > TimeSpan.Zero, own.Id == Environment.ProcessId, !Process.GetProcessById(own.Id).HasExited,
        ];
        return string.Join(' ', claims);
    }

    private static string Interrupted(Action wait, int afterMillis)
    {
        var seen = "";
        var thread = new Thread(() => seen = Try(wait));
        thread.Start();
        Thread.Sleep(afterMillis);
        thread.Interrupt();
        thread.Join();
        return seen;
    }

    private static string OnThread(Func<string> observe)
    {
        var seen = "";
        var thread = new Thread(() => seen = observe());
        thread.Start();
        thread.Join();
        return seen;
    }
}
