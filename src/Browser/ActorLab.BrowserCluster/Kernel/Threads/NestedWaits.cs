using System.Diagnostics;

namespace ActorLab.BrowserCluster;

/// <summary>
/// The calls of a reader's code that block on the page's real stack, the outermost first. One whose wait is over cannot go on while a later
/// one blocks. A busy machine delays a thread too, but a long delay would change what the program does, so it stops the run.
/// </summary>
internal sealed class NestedWaits
{
    private static readonly TimeSpan MaxDelay = TimeSpan.FromSeconds(1);

    private readonly List<Wait> _waits = [];
    private TimeSpan _lastStep;

    /// <summary>A browser takes the items of a <see cref="Parallel"/> loop in turn, so an item that blocks delays the others.</summary>
    /// <param name="thread">Its wait has just ended.</param>
    /// <param name="waited">How long that took.</param>
    /// <param name="hasTimedOut">If so, it may have waited for another item.</param>
    public static void RequireNoSiblingHeldUp(VirtualThread thread, TimeSpan waited, bool hasTimedOut)
    {
        var callers = new StackTrace().GetFrames().Select(frame => frame.GetMethod()?.DeclaringType)
            .SkipWhile(type => type == typeof(NestedWaits) || type == typeof(EventLoop)).TakeWhile(type => type != typeof(EventLoop));
        if (callers.Any(type => type?.FullName?.StartsWith("System.Threading.Tasks.Parallel", StringComparison.Ordinal) == true))
        {
            thread.InParallelLoops += waited;
            if (hasTimedOut || thread.InParallelLoops > MaxDelay)
            {
                CodeGuard.RefuseThreads("blocks in a Parallel loop, and the page takes its items one at a time");
            }
        }
    }

    /// <param name="place">Null if it is not the reader's code that waits.</param>
    /// <param name="deadline">When the wait ends at the latest.</param>
    /// <param name="isDone">Whether it has ended before that.</param>
    /// <returns>How many waits are outside this one.</returns>
    public int Begin((string File, int Line)? place, TimeSpan deadline, Func<bool>? isDone)
    {
        var outer = _waits.Count;
        if (place is { } known)
        {
            _waits.Add(new Wait(known, isDone) { End = deadline });
        }

        return outer;
    }

    public void End(int outer) => _waits.RemoveRange(outer, _waits.Count - outer);

    /// <summary>To be called before each step of the innermost wait, and at its end.</summary>
    public void RequireNoneOverdue(int outer, TimeSpan now)
    {
        for (var index = 0; index < outer && outer < _waits.Count; index++)
        {
            var wait = _waits[index];
            if (_lastStep < wait.End && wait.IsDone?.Invoke() == true)
            {
                wait.End = _lastStep;
            }

            if (now - wait.End > MaxDelay)
            {
                CodeGuard.RefuseToOverlap(wait.Place, _waits[^1].Place);
            }
        }

        _lastStep = now;
    }

    private sealed record Wait((string File, int Line) Place, Func<bool>? IsDone)
    {
        public TimeSpan End { get; set; }
    }
}
