using System.Runtime.CompilerServices;

namespace ActorLab.Playground;

// Each method awaits the completion without throwing. It then makes the original call, which returns at once and throws what it would.
public static partial class Waits
{
    public static Task WaitYielding(this Task task, CancellationToken cancellationToken = default) =>
        task.WaitYielding(Timeout.Infinite, cancellationToken);

    public static Task<bool> WaitYielding(this Task task, TimeSpan timeout, CancellationToken cancellationToken = default) =>
        task.WaitYielding(MillisOf(timeout), cancellationToken);

    public static async Task<bool> WaitYielding(this Task task, int millisecondsTimeout, CancellationToken cancellationToken = default) =>
        !await TimesOut(task, millisecondsTimeout, cancellationToken).ConfigureAwait(false)
        && task.Wait(millisecondsTimeout, cancellationToken);

    public static async Task<T> ResultYielding<T>(this Task<T> task)
    {
        await TimesOut(task, Timeout.Infinite, CancellationToken.None).ConfigureAwait(false);
        return task.Result;
    }

    public static Task<T> ResultYielding<T>(this ValueTask<T> task) => task.AsTask().GetAwaiter().GetResultYielding();

    public static Task WaitAllYielding(params Task[] tasks) => WaitAllYielding(tasks, Timeout.Infinite);

    public static Task WaitAllYielding(params ReadOnlySpan<Task> tasks) => WaitAllYielding(tasks.ToArray(), Timeout.Infinite);

    public static Task WaitAllYielding(IEnumerable<Task> tasks, CancellationToken cancellationToken = default) =>
        WaitAllYielding([.. tasks], Timeout.Infinite, cancellationToken);

    public static Task<bool> WaitAllYielding(Task[] tasks, TimeSpan timeout) => WaitAllYielding(tasks, MillisOf(timeout));

    public static async Task<bool> WaitAllYielding(Task[] tasks, int millisecondsTimeout, CancellationToken cancellationToken = default) =>
        !await TimesOut(Task.WhenAll(tasks), millisecondsTimeout, cancellationToken).ConfigureAwait(false)
        && Task.WaitAll(tasks, millisecondsTimeout, cancellationToken);

    public static Task<int> WaitAnyYielding(params Task[] tasks) => WaitAnyYielding(tasks, Timeout.Infinite);

    public static Task<int> WaitAnyYielding(Task[] tasks, CancellationToken cancellationToken) =>
        WaitAnyYielding(tasks, Timeout.Infinite, cancellationToken);

    public static Task<int> WaitAnyYielding(Task[] tasks, TimeSpan timeout) => WaitAnyYielding(tasks, MillisOf(timeout));

    public static async Task<int> WaitAnyYielding(Task[] tasks, int millisecondsTimeout, CancellationToken cancellationToken = default) =>
        tasks is not [] && await TimesOut(Task.WhenAny(tasks), millisecondsTimeout, cancellationToken).ConfigureAwait(false)
            ? -1
            : Task.WaitAny(tasks, millisecondsTimeout, cancellationToken);

    public static async Task GetResultYielding(this TaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        awaiter.GetResult();
    }

    public static async Task<T> GetResultYielding<T>(this TaskAwaiter<T> awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        return awaiter.GetResult();
    }

    public static async Task GetResultYielding(this ValueTaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        awaiter.GetResult();
    }

    public static async Task<T> GetResultYielding<T>(this ValueTaskAwaiter<T> awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        return awaiter.GetResult();
    }

    public static async Task GetResultYielding(this ConfiguredTaskAwaitable.ConfiguredTaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        awaiter.GetResult();
    }

    public static async Task<T> GetResultYielding<T>(this ConfiguredTaskAwaitable<T>.ConfiguredTaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        return awaiter.GetResult();
    }

    public static async Task GetResultYielding(this ConfiguredValueTaskAwaitable.ConfiguredValueTaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        awaiter.GetResult();
    }

    public static async Task<T> GetResultYielding<T>(this ConfiguredValueTaskAwaitable<T>.ConfiguredValueTaskAwaiter awaiter)
    {
        await Completion(awaiter, awaiter.IsCompleted).ConfigureAwait(false);
        return awaiter.GetResult();
    }

    private static Task Completion(INotifyCompletion awaiter, bool isCompleted)
    {
        if (isCompleted || !CanYield)
        {
            return Task.CompletedTask;
        }

        var completion = new TaskCompletionSource(TaskCreationOptions.RunContinuationsAsynchronously);
        _ = Task.Run(() => awaiter.OnCompleted(completion.SetResult)); // Here it would capture the blocked actor's scheduler.
        return completion.Task;
    }

    /// <returns>False if the original call is to be made now.</returns>
    private static async Task<bool> TimesOut(Task task, int millis, CancellationToken cancellationToken)
    {
        if (task.IsCompleted || !CanYield || millis < Timeout.Infinite)
        {
            return false;
        }

        cancellationToken.ThrowIfCancellationRequested();

        // The continuation is queued. Otherwise the program would go on inside the actor that completes the task.
        await task.WaitAsync(TimeSpan.FromMilliseconds(millis), cancellationToken)
            .ContinueWith(ended => ended.Exception, CancellationToken.None, TaskContinuationOptions.None, TaskScheduler.Default)
            .ConfigureAwait(false);

        // A wait of no time has yielded too, so that a loop of them can end. Its answer is about the moment of its call.
        if (task.IsCompleted && millis != 0)
        {
            return false;
        }

        cancellationToken.ThrowIfCancellationRequested();
        return true;
    }
}
