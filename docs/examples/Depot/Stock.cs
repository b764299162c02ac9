using StackExchange.Redis;

namespace Depot;

/// <summary>Counts are in Redis. A node reads and writes one under a lock, which runs out in case its holder dies.</summary>
public sealed class Stock(IDatabase redis, Mistake mistake)
{
    private const int Attempts = 10;

    private static readonly TimeSpan Lease = TimeSpan.FromSeconds(1);

    public async Task Add(string item, long amount)
    {
        var gate = $"lock/{item}";
        var holder = Random.Shared.Next();
        for (var attempt = 1; !await redis.LockTakeAsync(gate, holder, Lease); attempt++)
        {
            if (attempt == Attempts)
            {
                throw new TimeoutException($"{item} stays locked.");
            }

            await Task.Delay(Lease / 4);
        }

        var count = (long)await redis.StringGetAsync(item) + amount;
        if (mistake == Mistake.LeaseRanOut)
        {
            await redis.StringSetAsync(item, count);
        }
        else
        {
            await WriteIfHeld(item, count, Condition.StringEqual(gate, holder));
        }

        await redis.LockReleaseAsync(gate, holder);
    }

    public async Task<long> Count(string item) => (long)await redis.StringGetAsync(item);

    /// <summary>A write can be late for any time. So Redis itself must check the lock, in one step with the write.</summary>
    private async Task WriteIfHeld(string item, long count, Condition isHeld)
    {
        var transaction = redis.CreateTransaction();
        transaction.AddCondition(isHeld);
        _ = transaction.StringSetAsync(item, count);
        if (!await transaction.ExecuteAsync())
        {
            throw new TimeoutException($"The lock of {item} has run out.");
        }
    }
}
