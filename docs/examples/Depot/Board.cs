using System.Collections.Concurrent;
using System.Runtime.CompilerServices;
using StackExchange.Redis;

namespace Depot;

/// <summary>Parcels are announced in a list in Redis. Every node follows that list as a stream, and shows them on its board.</summary>
public sealed class Board(IDatabase redis, Mistake mistake, ILogger<Board> log) : BackgroundService
{
    private const string List = "parcels";

    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    private readonly ConcurrentQueue<long> _shown = [];

    public IEnumerable<long> Shown => _shown;

    public Task<long> Announce(long parcel) => redis.ListRightPushAsync(List, parcel);

    /// <summary>A stream that has thrown is over. So a new one must begin where the last has ended.</summary>
    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        do
        {
            try
            {
                await foreach (var parcel in Follow(_shown.Count, stopping))
                {
                    _shown.Enqueue(parcel);
                }
            }
            catch (Exception e) when (e is RedisException or RedisTimeoutException)
            {
                log.LogWarning("The parcels cannot be read: {Reason}", e.Message);
            }

            await Task.Delay(Pause, stopping);
        }
        while (mistake != Mistake.ErrorEndsStream);
    }

    private async IAsyncEnumerable<long> Follow(long next, [EnumeratorCancellation] CancellationToken stopping)
    {
        while (true)
        {
            foreach (var parcel in await redis.ListRangeAsync(List, next))
            {
                next++;
                yield return (long)parcel;
            }

            await Task.Delay(Pause, stopping);
        }
    }
}
