using System.Diagnostics;

namespace ActorLab.Controller;

/// <summary>Clients that each have one operation under way, and together begin no more than so many a second.</summary>
/// <param name="Clients">How many.</param>
/// <param name="Rate">Operations a second; infinite for as fast as the answers come.</param>
public sealed record Pace(int Clients, double Rate = double.PositiveInfinity)
{
    /// <summary>Timers are late, so clients may catch up by this much. A longer stall is not made up for with a burst.</summary>
    private static readonly long MaxBacklog = Stopwatch.Frequency / 20;

    /// <summary>How long the clients wait before their first operation.</summary>
    public TimeSpan After { get; init; }

    /// <summary>Draws each gap between operations, from 0 to twice the mean; null for even gaps.</summary>
    public int? GapSeed { get; init; }

    /// <summary>Runs the clients. Those that wait for a slow node leave their share of the rate to the others.</summary>
    /// <param name="operate">One operation of a client, which is numbered from 0; false when that client is done.</param>
    /// <param name="over">No operation begins after it. Those under way are awaited.</param>
    public Task Drive(Func<int, Task<bool>> operate, CancellationToken over)
    {
        var (gate, next, between) = (new Lock(), Stopwatch.GetTimestamp(), (long)(Stopwatch.Frequency / Rate));
        var gaps = GapSeed is { } seed ? new Random(seed) : null;
        return Task.WhenAll(Enumerable.Range(0, Clients).Select(client => Task.Run(() => Loop(client), CancellationToken.None)));

        async Task Loop(int client)
        {
            await Task.Delay(After, over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            do
            {
                if (between > 0 && NextWait() is { TotalMilliseconds: >= 1 } wait)
                {
                    await Task.Delay(wait, over).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
                }
            }
            while (!over.IsCancellationRequested && await operate(client).ConfigureAwait(false));
        }

        TimeSpan NextWait()
        {
            lock (gate)
            {
                var now = Stopwatch.GetTimestamp();
                var due = Math.Max(next, now - MaxBacklog);
                next = due + (gaps?.NextInt64((2 * between) + 1) ?? between);
                return Stopwatch.GetElapsedTime(now, due);
            }
        }
    }
}
