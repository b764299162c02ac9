using StackExchange.Redis;

namespace Libraries;

/// <summary>Counters that only Redis keeps.</summary>
public sealed class Hits(string connection)
{
    private readonly IDatabase _redis = ConnectionMultiplexer.Connect(connection).GetDatabase();

    public async Task Add(string key, long amount)
    {
        while (true)
        {
            var before = await _redis.StringGetAsync(key);
            var transaction = _redis.CreateTransaction();
            transaction.AddCondition(Condition.StringEqual(key, before));
            _ = transaction.StringSetAsync(key, (long)before + amount);
            if (await transaction.ExecuteAsync())
            {
                return;
            }
        }
    }

    public async Task<long> Read(string key) => (long)await _redis.ScriptEvaluateAsync("return redis.call('incrby', KEYS[1], 0)", [key]);
}
