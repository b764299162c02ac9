using ActorLab.Core;

namespace ActorLab.Algorithms.BenOr;

/// <summary>A <see cref="Host"/> on each node, and the command that starts an instance.</summary>
public static class HostScenario
{
    private static readonly Seq<string> Strategies = [.. BenOrLies.Strategies([]).Select(strategy => strategy.Name)];

    private static readonly Coverage Decision = Coverage.When("decision", world => Decided(world).Any());

    private static readonly Premise WithinBound = new(
        "a run has no more traitors than its protocol tolerates",
        (world, faults) => Decided(world).Select(part => part.Instance.Plan)
            .Select(plan => Premise.TooManyFaulty(plan.Traitors.Count, plan.Nodes.Count, "nodes", plan.IsByzantine ? plan.T : 0)
                ?? Premises.EnoughNodes(plan.Nodes.Count, plan.IsByzantine ? 5 : 2, plan.T).Breach(world, faults))
            .FirstOrDefault(breach => breach is not null));

    public static OperationKind Operation { get; } = new(
        "decide",
        "Runs the protocol once, and shows who decided what in which round.",
        [
            new("inputs", "0 or 1 for n1, n2 and so on, separated by commas", 64, Example: "0,1,1"),
            new("byzantine", "protocol B, for n > 5t processes that may lie; otherwise protocol A, for n > 2t that may crash", 5, Optional: true, Flag: true),
            new("tolerate", "t, the number of faulty processes; by default as many as the protocol allows", 8, Optional: true) { Range = (0, 7) },
            new("traitors", $"node:strategy, separated by commas; strategies: {string.Join(", ", Strategies)}", 256, Optional: true),
        ],
        Host.Role,
        Parse)
    {
        Limit = Host.DefaultLimit,
        WhenLate = _ => "See ben-or status for a later decision.",
    };

    /// <summary>Instances with random inputs, convened on every node.</summary>
    internal static ClientLoad LoadOf(Scenario scenario) => new([.. scenario.Placements.Select(placed => placed.Address)], (dice, _, number) =>
        new Invoke(number, Operation.Build(Map.Of(("inputs", string.Join(',', scenario.Nodes.Select(_ => dice.Next(2)))))), TimeSpan.FromSeconds(2)))
    {
        Think = Wait.Millis(200, 1_000),
    };

    public static Scenario Of(Set<NodeId> nodes) => new()
    {
        Name = "ben-or",
        Illustration = BenOrFigures.Illustration,
        Placements = [.. nodes.Select(node => new Placement(new Address(node, Host.Role), RoleBinding.Of(new Host(nodes))))],
        Operations = [Operation],
        Network = new Network(Lossy: true, Duplicating: true),
        Properties =
        [
            new Property.Always("Agreement", "No two loyal processes decide on different values.", world =>
                Decided(world).GroupBy(part => part.Instance).All(same => same.DistinctBy(part => part.Decision!.Value).Count() == 1))
            {
                Covers = Decision,
                Assumes = [WithinBound, Premise.DurableDisks],
            },
            new Property.Always("Validity", "What is decided is the input of a loyal process.", world =>
                Decided(world).All(part => part.Instance.Plan.IsLoyalInput(part.Decision!.Value)))
            {
                Covers = Decision,
                Assumes = [WithinBound, Premise.DurableDisks],
            },
        ],
    };

    private static IEnumerable<Part> Decided(IWorld world) =>
        world.All<HostState>().SelectMany(host => host.State.Parts.Values).Where(part => part.Decision is not null);

    private static Decide Parse(Map<string, string> given)
    {
        var isByzantine = given.Find("byzantine") == "true";
        return DecideCommand.Parse(given, isByzantine ? 5 : 2, Strategies) with { IsByzantine = isByzantine };
    }
}
