using System.Runtime.CompilerServices;

namespace ActorLab.Playground;

/// <summary>
/// The threads that a program's blocking calls would keep. A call that has become an await returns to its callers, but must go on as if it
/// had not: in its actor, which does nothing else meanwhile, with its scheduler and with its locks. The engine supplies that, because this
/// assembly does not see Akka.
/// </summary>
public interface IThreads
{
    /// <summary>False in an actor's code outside <c>RunTask</c>, which Akka takes for ended when it returns. Such code blocks.</summary>
    bool CanYield { get; }

    /// <summary>Whether a call that has just returned is still blocked.</summary>
    bool HasBlockedCall { get; }

    /// <summary>Runs the continuation on this thread, when the task and the blocked calls that have just returned have ended.</summary>
    void Block(Task awaited, Action continuation);

    /// <summary>Runs a plain handler inside <c>RunTask</c>, but not on the actor's scheduler.</summary>
    Task RunHandler(Func<Task> handler);

    /// <summary>Ends when this thread has the lock.</summary>
    Task<IDisposable> Lock(object gate);
}

public static partial class Waits
{
    public static IThreads Threads { get; set; } = null!;

    public static Task AsHandler(Func<Task> handler) => Threads.RunHandler(handler);

    public static Task<IDisposable> LockYielding(object gate) => Threads.Lock(gate);

    public static BlockedCall<object?> Blocking(Task task) => new(task, () => null);

    public static BlockedCall<T> Blocking<T>(Task<T> task) => new(task, () => task.Result);

    /// <summary>Gives the task of an async method when that method no longer blocks, which is when a real call would return.</summary>
    public static BlockedCall<T> Returned<T>(T task) => new(Task.CompletedTask, () => task, Threads.HasBlockedCall);
}

/// <summary>What a converted call awaits.</summary>
public sealed class BlockedCall<T>(Task awaited, Func<T> result, bool mustBlock = false) : INotifyCompletion
{
    public bool IsCompleted => awaited.IsCompleted && !mustBlock;

    public BlockedCall<T> GetAwaiter() => this;

    public void OnCompleted(Action continuation) => Waits.Threads.Block(awaited, continuation);

    public T GetResult()
    {
        awaited.GetAwaiter().GetResult();
        return result();
    }
}
