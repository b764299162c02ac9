using Akka.Actor;
using Akka.Cluster;
using Akka.DistributedData;

namespace Shop;

/// <summary>Prices in Distributed Data, written to and read from a majority.</summary>
/// <param name="system">The node's.</param>
/// <param name="clockError">How far this node's clock is ahead. Processes on one machine share a clock, so the shop has to pretend.</param>
/// <param name="mistake">Which one is on.</param>
public sealed class Prices(ActorSystem system, TimeSpan clockError, Mistake mistake)
{
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(3);

    private readonly DistributedData _data = DistributedData.Get(system);

    /// <summary>The timestamp must be above that of the last write. Only a read from a majority is sure to have seen that one.</summary>
    public async Task Set(string article, long cents)
    {
        var key = new LWWRegisterKey<long>(article);
        var last = mistake == Mistake.LastWriterWins ? null : await _data.GetAsync(key, new ReadMajority(Limit));
        var timestamp = Math.Max((DateTime.UtcNow + clockError).Ticks, (last?.Timestamp ?? 0) + 1);
        var register = new LWWRegister<long>(Cluster.Get(system).SelfUniqueAddress, cents, timestamp);
        await _data.UpdateAsync(key, register, new WriteMajority(Limit));
    }

    public async Task<long?> Get(string article) =>
        (await _data.GetAsync(new LWWRegisterKey<long>(article), new ReadMajority(Limit)))?.Value;
}
