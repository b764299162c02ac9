using System.Net;
using Orleans.TestingHost;

namespace Libraries;

public interface ITally : IGrainWithStringKey
{
    Task Add(long amount);

    Task<long> Total();
}

/// <summary>A counter as a grain of Orleans.</summary>
public sealed class Tally : Grain, ITally
{
    private long _total;

    public static void AddSilo(WebApplicationBuilder builder) => builder.UseOrleans(silo => silo
        .ConfigureEndpoints(siloPort: 11111, gatewayPort: 30000)
        .UseDevelopmentClustering(new IPEndPoint(Dns.GetHostAddresses("n1")[0], 11111)));

    public Task Add(long amount)
    {
        _total += amount;
        return Task.CompletedTask;
    }

    public Task<long> Total() => Task.FromResult(_total);
}

public static class TallyTests
{
    /// <summary>Orleans' test cluster takes a named mutex for its ports.</summary>
    public static async Task Adds_on_a_test_cluster_sum_up()
    {
        await using var cluster = new TestClusterBuilder(2).Build();
        await cluster.DeployAsync();
        var tally = cluster.GrainFactory.GetGrain<ITally>("one");
        await Task.WhenAll(tally.Add(1), tally.Add(2));
        if (await tally.Total() is var total and not 3)
        {
            throw new InvalidOperationException($"The total is {total}.");
        }
    }
}
