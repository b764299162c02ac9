using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Runs;

/// <summary>A history with many operations open on one key cannot be judged, so more clients get more keys.</summary>
public sealed class CrowdTests
{
    [Theory]
    [InlineData("raft", 6, 3)]
    [InlineData("raft", 192, 64)]
    [InlineData("paxos", 30, 10)]
    [InlineData("quorum", 6, 2)]
    [InlineData("quorum", 30, 10)]
    public void The_keys_spread_with_the_clients(string name, int users, int keys)
    {
        var form = AlgorithmIndex.Catalogue.Find(name);
        var workload = new RoleWorkload(name, new ScenarioLoad(form, form.Test.Family!.With([]), new Dictionary<string, int>()));

        var asked = Enumerable.Range(0, 2_000).Select(seed => workload.Next(workload.Clients[0], 0, seed, users).Command);

        Assert.Equal(keys, asked.Select(command => KvStoreModel.Instance.ObjectOf(Asking(command))).Distinct().Count());

        HistoryOperation Asking(object command) => new(workload.Clients[0], 0, command, 0, null, Outcome.Unknown, null);
    }
}
