using System.Runtime.CompilerServices;

namespace ActorLab.BrowserCluster;

/// <summary>Makes a converted method return to its caller as it would on a real thread. The compiler adds these calls.</summary>
public static class ThreadReturns
{
    /// <summary>Whether a call has blocked or a twin has ended since the last statement. It keeps all other statements fast.</summary>
    internal static bool AreOpen { get; set; }

    /// <summary>If a call has just blocked, its caller could not await it, and must not go on yet.</summary>
    [MethodImpl(MethodImplOptions.AggressiveInlining)]
    public static void BeginStatement()
    {
        if (AreOpen)
        {
            Close();
        }
    }

    public static void EndTwin()
    {
        EventLoop.Current.Thread.ReturnedContext = ExecutionContext.Capture();
        AreOpen = true;
    }

    /// <summary>.NET has undone what the twin did to any <see cref="AsyncLocal{T}"/>, as it does for every async method.</summary>
    public static void ReturnToCaller()
    {
        var thread = EventLoop.Current.Thread;
        if (thread.ReturnedContext is { } context)
        {
            thread.ReturnedContext = null;
            ExecutionContext.Restore(context);
        }
    }

    private static void Close()
    {
        var thread = EventLoop.Current.Thread;
        if (thread.Outermost is not null)
        {
            thread.AwaitBlockedCalls();
        }

        thread.ReturnedContext = null;
        AreOpen = false;
    }
}
