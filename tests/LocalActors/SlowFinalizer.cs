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
            Thread.Yield();
        }

        hold(() => Assert.Equal(TimeSpan.Zero, watch.Elapsed));
    }

    [MethodImpl(MethodImplOptions.NoInlining)]
    private static void Drop(Action<Action> hold, StrongBox<bool> isInside) => _ = new SlowFinalizer(hold, isInside);
}
