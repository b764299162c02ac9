using ActorLab.Core;

namespace ActorLab.Algorithms.KeyValue;

/// <summary>Users of a replicated store, who ask as long as a simulated run lasts.</summary>
public static class KvLoad
{
    /// <summary>
    /// So many operations of a client go to the same keys. One that was never answered may take effect at any later time, and each makes
    /// the key harder to judge: so a long run goes on to new keys.
    /// </summary>
    private const long OperationsPerKeys = 5_000;

    private const int MinKeys = 3;
    private const int UsersPerKey = 3;

    /// <summary>
    /// Every kind of command on a few keys; each write has a value of its own, so that a judge can tell them apart.
    /// </summary>
    /// <param name="scenario">What runs.</param>
    /// <param name="clientRole">The role that users ask.</param>
    /// <returns>Null where no such role is placed.</returns>
    public static ClientLoad? Of(Scenario scenario, string clientRole)
    {
        Seq<Address> clients = [.. scenario.Placements.Select(placement => placement.Address).Where(address => address.Role == clientRole)];
        return clients.IsEmpty ? null : new ClientLoad(clients, On(MinKeys))
        {
            FirstNumber = scenario.Workload.Count + 1,
            Think = Wait.Millis(1, 60),
            NextAmong = users => On(Math.Max(MinKeys, users / UsersPerKey)),
        };
    }

    private static Func<IChoices, Address, long, object> On(int keys) => (choices, client, number) =>
    {
        var (key, value) = ($"k{choices.Next(keys) + (keys * (number / OperationsPerKeys))}", $"{client.Node}-{number}");
        KvCommand command = choices.Next(10) switch
        {
            < 3 => new KvCommand.Put(key, value),
            < 5 => new KvCommand.Append(key, value),
            5 => new KvCommand.CompareAndSet(key, choices.Next(2) == 0 ? null : $"{client.Node}-{number - 1}", value),
            6 => new KvCommand.Delete(key),
            _ => new KvCommand.Get(key),
        };
        return new Invoke(number, command, TimeSpan.FromSeconds(5));
    };
}
