using Microsoft.Extensions.Caching.Memory;
using StackExchange.Redis;

namespace Depot;

/// <summary>Prices are in Redis, each under a version that never changes. Every node keeps those that it has read in its memory.</summary>
public sealed class Prices(IDatabase redis, IMemoryCache cache, Mistake mistake)
{
    private static readonly TimeSpan Kept = TimeSpan.FromMinutes(5);

    public async Task Change(string item, long price)
    {
        var version = $"{item}/{Random.Shared.NextInt64():x}";
        await redis.StringSetAsync(version, price);
        await redis.StringSetAsync(item, version);
        if (mistake == Mistake.StaleCache)
        {
            cache.Remove(item); // only from the memory of this node
        }
    }

    /// <summary>Only Redis knows which version is the current one. So the cache is asked for a version, and not for an item.</summary>
    public async Task<long?> Of(string item)
    {
        var key = mistake == Mistake.StaleCache ? item : await VersionOf(item);
        if (cache.Get<long?>(key) is { } cached)
        {
            return cached;
        }

        var version = mistake == Mistake.StaleCache ? await VersionOf(item) : key;
        return cache.Set(key, (long?)await redis.StringGetAsync(version), Kept);
    }

    private async Task<string> VersionOf(string item) => (string?)await redis.StringGetAsync(item) ?? $"{item}/none";
}
