using System.Diagnostics;

namespace ActorLab.Testing;

/// <summary>Helpers that wait for a condition with a time limit, so that specs never sleep for a fixed time.</summary>
public static class Patience
{
    /// <summary>The default time limit, 15 seconds: many times what a fast machine needs.</summary>
    public static readonly TimeSpan Usual = TimeSpan.FromSeconds(15);

    /// <summary>What waits inside a limit knows better what is missing: it goes first, on a busy machine too.</summary>
    private static readonly TimeSpan Grace = TimeSpan.FromSeconds(5);

    private static readonly TimeSpan LookEach = TimeSpan.FromMilliseconds(20);
    private static readonly AsyncLocal<long?> Deadline = new();

    /// <summary>Retries an assertion until it passes.</summary>
    /// <param name="assertion">Throws for as long as the condition is not met.</param>
    /// <param name="limit">
    /// How long to keep trying; null for <see cref="Usual"/>. An enclosing <see cref="Within(TimeSpan, Func{Task})"/> may shorten it.
    /// </param>
    /// <exception cref="SpecFailure">The assertion did not pass in time. The message includes its last failure.</exception>
    public static async Task AwaitAssert(Func<Task> assertion, TimeSpan? limit = null)
    {
        var began = Stopwatch.GetTimestamp();
        var until = began + Ticks(limit ?? Usual);
        until = Math.Min(until, Deadline.Value ?? until);
        while (true)
        {
            try
            {
                await assertion();
                return;
            }
            catch (Exception e)
            {
                // An attempt that has no time left would hide this failure behind a timeout.
                if (Stopwatch.GetTimestamp() + Ticks(LookEach) >= until)
                {
                    var seconds = Stopwatch.GetElapsedTime(began).TotalSeconds;
                    throw new SpecFailure($"It did not hold within {seconds:F1} s. Last: {e.Message}", e) { Kind = SpecFailure.KindOf(e) };
                }
            }

            await Task.Delay(LookEach);
        }
    }

    /// <inheritdoc cref="AwaitAssert(Func{Task}, TimeSpan?)"/>
    public static Task AwaitAssert(Action assertion, TimeSpan? limit = null) => AwaitAssert(
        () =>
        {
            assertion();
            return Task.CompletedTask;
        },
        limit);

    /// <summary>
    /// Runs an action that must finish within a time limit. Any <c>AwaitAssert</c> inside it gives up at the same deadline.
    /// </summary>
    /// <exception cref="SpecFailure">The action did not finish in time.</exception>
    public static async Task Within(TimeSpan limit, Func<Task> act)
    {
        var began = Stopwatch.GetTimestamp();
        Deadline.Value = Math.Min(Deadline.Value ?? long.MaxValue, began + Ticks(limit)); // an async method's caller keeps its own value
        try
        {
            await act().WaitAsync(limit + Grace);
        }
        catch (TimeoutException e)
        {
            throw new SpecFailure($"The action did not finish within {limit.TotalSeconds:F1} s.", e);
        }

        var took = Stopwatch.GetElapsedTime(began);
        if (took > limit)
        {
            throw new SpecFailure($"The action took {took.TotalSeconds:F2} s; the limit is {limit.TotalSeconds:F1} s.");
        }
    }

    private static long Ticks(TimeSpan time) => (long)(time.TotalSeconds * Stopwatch.Frequency);
}
