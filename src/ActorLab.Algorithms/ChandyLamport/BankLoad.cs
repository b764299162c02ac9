using ActorLab.Core;

namespace ActorLab.Algorithms.ChandyLamport;

/// <summary>What users of the bank ask for as long as a run lasts: money sent round, and snapshots from all nodes.</summary>
internal static class BankLoad
{
    /// <summary>Users who send money round and take snapshots.</summary>
    public static ClientLoad Of(Scenario scenario)
    {
        var nodes = scenario.Nodes;
        var spends = scenario.Properties.Any(property => property.Name == SnapshotProperties.StableProperty);
        return new ClientLoad(
            [.. nodes.Select(Account.At)],
            (random, account, number) =>
            {
                var others = nodes.Remove(account.Node);
                return new Invoke(number, random.Next(10) switch
                {
                    < 2 => new BankCommand.Take(),
                    < 4 when spends => new BankCommand.Spend(1),
                    _ => new BankCommand.Send(others[random.Next(others.Count)], 1 + random.Next(2)),
                });
            })
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(1, 40),
        };
    }
}
