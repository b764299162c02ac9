using System.Diagnostics;
using System.Runtime.CompilerServices;
using Xunit;

namespace LocalActors;

/// <summary>Keeps a lock for as long as a finalizer does that loses its processor on a busy machine.</summary>
internal sealed class SlowFinalizer(Action<Action> hold, StrongBox<bool> isInside)
{
    ~SlowFinalizer() => hold(() =>
    {
        Volatile.Write(ref isInside.Value, true);
        Thread.Sleep(50);
    });

    /// <summary>Asks for a lock while a finalizer has it, and requires that no virtual time passes.</summary>
    /// <param name="hold">Does some work under that lock.</param>
    public static void Contend(Action<Action> hold)
    {
        var (isInside, watch) = (new StrongBox<bool>(), Stopwatch.StartNew());
        Drop(hold, isInside);
        GC.Collect(1);
        while (!Volatile.Read(ref isInside.Value))
        {
            // Yielding would let virtual time pass.
        }

        hold(() => Assert.Equal(TimeSpan.Zero, watch.Elapsed));
    }

    /// <summary>Lets go of a lock that both a finalizer and a task wait for, and requires that the task gets it on time.</summary>
    /// <inheritdoc cref="Contend"/>
    public static void Queue(Action<Action> hold)
    {
        var (isInside, watch, waiter) = (new StrongBox<bool>(), Stopwatch.StartNew(), Task.CompletedTask);
        hold(() =>
        {
            Drop(hold, isInside);
            GC.Collect(1);
            for (var turn = 0; turn < 200; turn++)
            {
                // This takes real time, for the finalizer to be the first in the queue.
                _ = System.Security.Cryptography.SHA256.HashData(new byte[100_000]);
            }

            waiter = Task.Run(() => hold(() => Assert.Equal(1, (int)watch.Elapsed.TotalSeconds)));
            Thread.Sleep(1_000);
        });
        waiter.Wait();
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Drop(Action<Action> hold, StrongBox<bool> isInside) => _ = new SlowFinalizer(hold, isInside);
}
