[assembly: TestCollectionOrderer("ActorLab.Specs.LongestFirst", "ActorLab.Specs")]

namespace ActorLab.Specs;

/// <summary>The specs of one class run in turn. If a class that takes minutes began last, one thread would be idle meanwhile.</summary>
public sealed class LongestFirst : ITestCollectionOrderer
{
    private static readonly string[] Longest =
    [
        nameof(Released.ReleasedAppSpecs), nameof(Released.ReleasedLabSpecs), nameof(Applications.StoreSpecs),
        nameof(Processes.EveryAlgorithmSpecs), nameof(Seeded.BugSearchSpecs), nameof(Seeded.SeededClusterSpecs),
        nameof(Seeded.SimulatedMachineSpecs), nameof(Seeded.SimulatedPostgresSpecs), nameof(Seeded.TestProjectSpecs),
        nameof(Pages.PageSpecs), nameof(Playground.PlaygroundSpecs), nameof(Machines.MachineSpecs),
    ];

    public IEnumerable<ITestCollection> OrderTestCollections(IEnumerable<ITestCollection> testCollections) =>
        testCollections.OrderByDescending(collection => Longest.Contains(collection.DisplayName.Split('.')[^1]));
}
