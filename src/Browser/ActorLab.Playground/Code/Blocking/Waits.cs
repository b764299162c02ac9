namespace ActorLab.Playground;

/// <summary>
/// What a program awaits in place of its blocking calls: see <see cref="BlockingCalls"/>. Each method has the parameters, the result and
/// the exceptions of the call that it is named after. None goes on in its caller's scheduler, which may be that of a blocked actor.
/// </summary>
public static partial class Waits
{
    /// <summary>Ends the name of the async copy of a method that blocks.</summary>
    public const string TwinSuffix = "__Async";

    private static bool CanYield => Threads.CanYield;

    public static async Task SleepYielding(int millisecondsTimeout)
    {
        if (CanYield && millisecondsTimeout >= Timeout.Infinite)
        {
            // Virtual time must pass, or a loop that waits for a timer with Sleep(0) would never end.
            await Task.Delay(millisecondsTimeout == 0 ? 1 : millisecondsTimeout).ConfigureAwait(false);
        }
        else
        {
            Thread.Sleep(millisecondsTimeout);
        }
    }

    public static Task SleepYielding(TimeSpan timeout) => SleepYielding(MillisOf(timeout));

    /// <summary>Ends a call of <c>ReceiveAsync</c> on Akka's inbox as <c>Receive</c> would end.</summary>
    public static async Task<object> ReceivedYielding(this Task<object> message)
    {
        await TimesOut(message, Timeout.Infinite, CancellationToken.None).ConfigureAwait(false);
        return message.Exception?.InnerException is TimeoutException timeout ? throw timeout : message.Result;
    }

    private static int MillisOf(TimeSpan timeout)
    {
        var millis = (long)timeout.TotalMilliseconds;
        ArgumentOutOfRangeException.ThrowIfLessThan(millis, Timeout.Infinite, nameof(timeout));
        ArgumentOutOfRangeException.ThrowIfGreaterThan(millis, int.MaxValue, nameof(timeout));
        return (int)millis;
    }
}
