using System.Collections.Concurrent;

namespace ActorLab.Playground;

// Most signals between threads have no async form, so they are polled.
public static partial class Waits
{
    private const int MaxPollMillis = 32;

    public static Task WaitYielding(this ManualResetEventSlim signal, CancellationToken cancellationToken = default) =>
        signal.WaitYielding(Timeout.Infinite, cancellationToken);

    public static Task<bool> WaitYielding(
        this ManualResetEventSlim signal, TimeSpan timeout, CancellationToken cancellationToken = default) =>
        signal.WaitYielding(MillisOf(timeout), cancellationToken);

    public static async Task<bool> WaitYielding(
        this ManualResetEventSlim signal, int millisecondsTimeout, CancellationToken cancellationToken = default) => CanYield
        ? await Poll(() => signal.IsSet, millisecondsTimeout, cancellationToken).ConfigureAwait(false)
        : signal.Wait(millisecondsTimeout, cancellationToken);

    public static Task WaitYielding(this CountdownEvent countdown, CancellationToken cancellationToken = default) =>
        countdown.WaitYielding(Timeout.Infinite, cancellationToken);

    public static Task<bool> WaitYielding(this CountdownEvent countdown, TimeSpan timeout, CancellationToken cancellationToken = default) =>
        countdown.WaitYielding(MillisOf(timeout), cancellationToken);

    public static async Task<bool> WaitYielding(
        this CountdownEvent countdown, int millisecondsTimeout, CancellationToken cancellationToken = default) => CanYield
        ? await Poll(() => countdown.IsSet, millisecondsTimeout, cancellationToken).ConfigureAwait(false)
        : countdown.Wait(millisecondsTimeout, cancellationToken);

    public static Task WaitYielding(this SemaphoreSlim semaphore, CancellationToken cancellationToken = default) =>
        semaphore.WaitYielding(Timeout.Infinite, cancellationToken);

    public static Task<bool> WaitYielding(this SemaphoreSlim semaphore, TimeSpan timeout, CancellationToken cancellationToken = default) =>
        semaphore.WaitYielding(MillisOf(timeout), cancellationToken);

    public static async Task<bool> WaitYielding(
        this SemaphoreSlim semaphore, int millisecondsTimeout, CancellationToken cancellationToken = default) => CanYield
        ? await Enter(semaphore, millisecondsTimeout, cancellationToken).ConfigureAwait(false)
        : semaphore.Wait(millisecondsTimeout, cancellationToken);

    public static Task<bool> WaitOneYielding(this WaitHandle handle, TimeSpan timeout) => handle.WaitOneYielding(MillisOf(timeout));

    public static async Task<bool> WaitOneYielding(this WaitHandle handle, int millisecondsTimeout = Timeout.Infinite)
    {
        if (CanYield)
        {
            return await Poll(() => handle.WaitOne(0), millisecondsTimeout, CancellationToken.None).ConfigureAwait(false);
        }

        // The event loop diverts only the overload without a timeout.
        return millisecondsTimeout == Timeout.Infinite ? handle.WaitOne() : handle.WaitOne(millisecondsTimeout);
    }

    public static Task SpinUntilYielding(Func<bool> condition) => SpinUntilYielding(condition, Timeout.Infinite);

    public static Task<bool> SpinUntilYielding(Func<bool> condition, TimeSpan timeout) => SpinUntilYielding(condition, MillisOf(timeout));

    public static async Task<bool> SpinUntilYielding(Func<bool> condition, int millisecondsTimeout) => CanYield
        ? await Poll(condition, millisecondsTimeout, CancellationToken.None).ConfigureAwait(false)
        : SpinWait.SpinUntil(condition, millisecondsTimeout);

    public static async Task<T> TakeYielding<T>(this BlockingCollection<T> items, CancellationToken cancellationToken = default)
    {
        while (CanYield && !items.IsCompleted)
        {
            await Poll(() => items.Count > 0 || items.IsCompleted, Timeout.Infinite, cancellationToken).ConfigureAwait(false);
            if (items.TryTake(out var item))
            {
                return item;
            }
        }

        return items.Take(cancellationToken);
    }

    private static Task<bool> Enter(SemaphoreSlim semaphore, int millisecondsTimeout, CancellationToken cancellationToken)
    {
        // WaitAsync would throw another type of exception.
        cancellationToken.ThrowIfCancellationRequested();
        return semaphore.WaitAsync(millisecondsTimeout, cancellationToken);
    }

    /// <returns>False if the time ran out first.</returns>
    private static async Task<bool> Poll(Func<bool> condition, int millisecondsTimeout, CancellationToken cancellationToken)
    {
        ArgumentOutOfRangeException.ThrowIfLessThan(millisecondsTimeout, Timeout.Infinite);
        var deadline = millisecondsTimeout == Timeout.Infinite ? long.MaxValue : Environment.TickCount64 + millisecondsTimeout;
        for (var pause = 1; ; pause = Math.Min(2 * pause, MaxPollMillis))
        {
            cancellationToken.ThrowIfCancellationRequested();
            if (condition())
            {
                return true;
            }

            var left = deadline - Environment.TickCount64;
            if (left <= 0)
            {
                return false;
            }

            await Task.Delay((int)Math.Min(pause, left), CancellationToken.None).ConfigureAwait(false);
        }
    }
}
