using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What a name means to <c>lab test</c>: a scenario for nodes, and the faults that it gets unless the user names some.</summary>
/// <param name="Form">What the nodes run.</param>
/// <param name="Parameters">Of that.</param>
/// <param name="Nodes">How many nodes it wants.</param>
internal sealed record TestSubject(ScenarioEntry Form, IReadOnlyDictionary<string, int> Parameters, int Nodes)
{
    public const int MaxNodes = 9;

    /// <summary>Null for a right algorithm.</summary>
    public Mutant? Mutant { get; private init; }

    /// <summary>What provokes the mutant, where its algorithm says so.</summary>
    private LiveMutant? Recipe { get; init; }

    private Seq<LinkRule> Rules => Recipe?.Rules ?? [];

    /// <summary>The family with which the simulator runs the same roles; null if there is none.</summary>
    public ScenarioFamily? Family => Mutant?.Family ?? Form.Test.Family;

    /// <summary>Whether it is a mutant without steady users, whose roles do their work once: a long run gives it only one chance.</summary>
    public bool ActsOnce => Mutant is { Family: var family } && Recipe is null
        && new ScenarioLoad(Form, family.With(Parameters.ToMap(pair => pair.Key, pair => pair.Value)), Parameters).Load is null;

    public string Promise => Mutant is null ? Form.Test.Promise
        : $"None: it is wrong on purpose, and should break {string.Join(" or ", Mutant.Breaks)}. It ignores this: {Mutant.GivesUp}";

    /// <exception cref="BadInput">There is no such thing, or its parameters do not fit.</exception>
    public static TestSubject Of(TestRequest request)
    {
        if (AlgorithmIndex.FindForm(Aliases.Scenario(request.Name)) is { } form)
        {
            return new(form, CheckCommand.Values(form.Name, form.Parameters, request.Values), request.Nodes ?? form.Test.Nodes);
        }

        var name = request.Name.StartsWith(AlgorithmIndex.AsChecked, StringComparison.Ordinal) ? request.Name[AlgorithmIndex.AsChecked.Length..] : request.Name;
        var family = AlgorithmIndex.Known.FindFamily(AlgorithmIndex.Known.FamilyName(name)) ?? throw new BadInput(Suggest.Unknown(
            "algorithm", name, AlgorithmIndex.Known.NamesLike(name, AlgorithmIndex.FormNames.Union(AlgorithmIndex.Families.Select(one => one.Name)))));
        var mutant = AlgorithmIndex.Mutants.FirstOrDefault(one => one.Family.Name == family.Name);
        if (request.Values.Count == 0 && LiveMutants.All.FirstOrDefault(one => one.Recipe.Mutant.Family.Name == family.Name) is { Recipe: { } recipe } live)
        {
            return new(live.Scenario, new Dictionary<string, int>(), request.Nodes ?? live.Scenario.Test.Nodes) { Mutant = mutant, Recipe = recipe };
        }

        var values = CheckCommand.Values(family.Name, family.Parameters, request.Values);
        foreach (var (key, value) in mutant?.Simulate.Values ?? [])
        {
            values.TryAdd(key, value);
        }

        var nodes = NodesOf(family, values);
        return request.Nodes is { } asked && asked != nodes
            ? throw new BadInput($"{family.Name} has {Counted.Of(nodes, "node")} with these parameters, not {asked}: use --set, as lab simulate --list shows.")
            : new(AlgorithmIndex.Catalogue.Find(AlgorithmIndex.AsChecked + family.Name), values, nodes) { Mutant = mutant };
    }

    /// <summary>The faults of a request, with their times.</summary>
    /// <exception cref="BadInput">They make no sense, or processes cannot be given them.</exception>
    public FaultPlan PlanFor(TestRequest request, Scenario scenario, Set<NodeId> nodes)
    {
        var given = request.Plan is { } path ? SimulateCommand.PlanIn(path) : FaultPlan.None;
        var isUsual = request is { Faults: null, Plan: null };
        var faults = isUsual && Mutant is not null
            ? Rules.IsEmpty ? ProcessFaults.Like(Mutant.Simulate.Faults, scenario) : FaultOptions.None
            : ProcessFaults.Parse(
                request.Faults ?? (isUsual ? ProcessFaults.All : ProcessFaults.None), Form.Test, scenario, request.Time, Posix.HasSignals);
        given = isUsual ? given with { Links = [.. Rules.Select((rule, i) => rule with { Id = $"l{i + 1}" })] } : given;
        var clockError = ProcessFaults.ClockErrorOf(Form.Test, scenario);
        return request.Merge(given, () => ProcessFaults.Draw(nodes, faults, request, clockError));
    }

    /// <summary>The parameters with which <see cref="Family"/> has the same nodes; null if no single parameter gives it those.</summary>
    public IReadOnlyDictionary<string, int>? SimulatedValues(int nodes)
    {
        if (Family is not { } family || Form.Started is not null)
        {
            return null;
        }

        var shared = (Recipe is null ? Parameters.ToMap(pair => pair.Key, pair => pair.Value) : ScenarioArguments.Read(Recipe.Arguments(nodes)))
            .Where(pair => family.Parameters.Any(known => known.Name == pair.Key)).ToMap(pair => pair.Key, pair => pair.Value);
        return family.Parameters.Select(one => shared.Set(one.Name, nodes)).Prepend(shared)
            .Select(values => values.ToDictionary(pair => pair.Key, pair => pair.Value)).FirstOrDefault(HasTheNodes);

        bool HasTheNodes(Dictionary<string, int> values)
        {
            try
            {
                return NodesOf(family, values) == nodes;
            }
            catch (BadInput)
            {
                return false;
            }
        }
    }

    private static int NodesOf(ScenarioFamily family, Dictionary<string, int> values)
    {
        try
        {
            var nodes = family.With(values.ToMap(pair => pair.Key, pair => pair.Value)).Nodes;
            return nodes.IsSubsetOf(NodeId.Range(MaxNodes).ToSet())
                ? nodes.Max(node => node.Name[1] - '0')
                : throw new BadInput($"{family.Name} runs on {string.Join(", ", nodes)}, and a lab has at most n1 to n{MaxNodes}: lab simulate runs it.");
        }
        catch (Exception e) when (e is FormatException or ArgumentException)
        {
            throw new BadInput(e.Message);
        }
    }
}
