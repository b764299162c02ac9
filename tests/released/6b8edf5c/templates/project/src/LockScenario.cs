namespace Own.Algorithm1;

/// <summary>The server on n1, and a client on each of the other nodes.</summary>
public static class LockScenario
{
    public static readonly ScenarioFamily Family = new(
        "mylock",
        "A server grants a lock to one client at a time.",
        [new ScenarioParameter("clients", "how many clients there are", Default: 2, Least: 1, Most: 8)],
        arguments => With(new Server(), arguments));

    public static Scenario With(Server server, ScenarioArguments arguments)
    {
        var clients = Enumerable.Range(2, arguments["clients"]).Select(i => Address.Parse($"n{i}/client")).ToSeq();
        return new Scenario
        {
            Name = Family.Name,
            Placements = [new(Server.Home, RoleBinding.Of(server)), .. clients.Select(client => new Placement(client, RoleBinding.Of(new Client())))],
            Properties = [LockProperties.MutualExclusion, LockProperties.LockIsGranted],
            Faults = new FaultBudget(Crashes: 1),

            // Operations are commands of the console. The workload is what users ask for in the checker and the simulator.
            Operations = [new OperationKind("take", "Waits for the lock and holds it for a moment.", [], "client", _ => new Take())],
            Workload = [.. clients.Select(client => new PlannedOperation(client, new Invoke(1, new Take())))],
        };
    }
}
