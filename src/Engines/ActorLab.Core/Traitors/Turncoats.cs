namespace ActorLab.Core;

/// <summary>A named way to lie.</summary>
/// <param name="Name">As users write it, such as <c>two-faced</c>.</param>
/// <param name="Instead">From the traitor, the receiver and the true message: what is sent in its place, which may be nothing.</param>
public sealed record TraitorStrategy(string Name, Func<Address, Address, object, Seq<object>> Instead)
{
    /// <summary>The name that ends a betrayal.</summary>
    public const string Loyal = "loyal";

    public static TraitorStrategy Silent { get; } = new("silent", (_, _, _) => []);

    /// <summary>Whether a two-faced traitor lies to a node: it lies to every second one of the others, always the same ones.</summary>
    public static bool Deceives(Set<NodeId> nodes, Address traitor, Address to) =>
        to.Node != traitor.Node && nodes.Remove(traitor.Node).CountBefore(to.Node) % 2 == 1;
}

/// <summary>The command that assigns strategies to nodes.</summary>
public sealed record Betray(Map<NodeId, string> Strategies)
{
    /// <summary>Reads <c>n1:silent,n2:two-faced</c>.</summary>
    /// <exception cref="FormatException">It is malformed, names a node twice, or names an unknown strategy.</exception>
    public static Betray Parse(string text, Seq<string> known)
    {
        var read = Map<NodeId, string>.Empty;
        foreach (var pair in text.Split(',', StringSplitOptions.TrimEntries))
        {
            if (pair.Split(':') is not [['n', >= '1' and <= '9'] node, var strategy])
            {
                throw new FormatException($"'{SafeText.Shorten(pair, 40)}' is not a node and a strategy, such as n1:{known[0]}.");
            }

            if (!known.Contains(strategy))
            {
                throw new FormatException($"There is no strategy '{SafeText.Shorten(strategy, 40)}': choose from {string.Join(", ", known)}.");
            }

            read = read.ContainsKey(new NodeId(node))
                ? throw new FormatException($"{node} is named twice: give each node one strategy.")
                : read.Set(new NodeId(node), strategy);
        }

        return new Betray(read);
    }

    public override string ToString() => $"betray {string.Join(",", Strategies.Select(one => $"{one.Key}:{one.Value}"))}";
}

/// <summary>Roles that can change sides while they run.</summary>
public static class Turncoats
{
    /// <summary>The same scenario, in which every role of this name obeys <see cref="Betray"/> until its node restarts.</summary>
    /// <param name="scenario">Without reliable links.</param>
    /// <param name="role">Such as <c>replica</c>.</param>
    /// <param name="strategies">The ways to lie.</param>
    /// <param name="traitors">The nodes that lie from the start, with the names of their strategies.</param>
    public static Scenario WithTurncoats(this Scenario scenario, string role, Seq<TraitorStrategy> strategies, Map<NodeId, string> traitors = default) =>
        scenario with
        {
            Placements = [.. scenario.Placements.Select(one => one.Address.Role != role ? one : one with
            {
                Role = new TurncoatBinding(one.Role, strategies.ToMap(way => way.Name, way => way), traitors.Find(one.Address.Node)),
            })],
            Operations = scenario.Operations.Any(kind => kind.Name == TurncoatForms.Command)
                ? scenario.Operations
                : scenario.Operations.Add(TurncoatForms.Operation(role, strategies)),
            Constraint = scenario.Constraint is { } bound ? world => bound(new Unmasked(world)) : null,
            Interchangeable = [],
            RoundsCommute = false,
            Normalisation = scenario.Normalisation is not { } numbers ? null : new Normalisation(
                value => numbers.Least(TurncoatState.Unmask(value)),
                (value, by) => value is TurncoatState traitor ? traitor with { Mask = numbers.Shift(traitor.Mask, by) } : numbers.Shift(value, by)),
        };

    /// <summary>The bounds of an exploration apply to traitors too.</summary>
    private sealed class Unmasked(IWorld world) : IWorld
    {
        public Seq<Address> Addresses => world.Addresses;

        public bool IsUp(Address address) => world.IsUp(address);

        public object StateAt(Address address) => TurncoatState.Unmask(world.StateAt(address));

        public object Observed(Observer observer) => world.Observed(observer);
    }
}
