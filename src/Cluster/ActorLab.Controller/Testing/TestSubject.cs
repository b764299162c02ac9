using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>Makes the workload of a scenario on these nodes, and the judges of its history.</summary>
public delegate (IWorkload Workload, Seq<JudgeOfRun> Judges) MakeWorkload(
    ScenarioEntry form, Scenario scenario, ScenarioPlan plan, Set<NodeId> nodes);

/// <summary>What a name means to <c>lab test</c>: a scenario for nodes, and the faults that it gets unless the user names some.</summary>
/// <param name="Form">What the nodes run.</param>
/// <param name="WorkloadOf">Makes its workload.</param>
/// <param name="Parameters">The values of its parameters.</param>
/// <param name="Nodes">How many nodes it wants.</param>
public sealed record TestSubject(ScenarioEntry Form, MakeWorkload WorkloadOf, IReadOnlyDictionary<string, int> Parameters, int Nodes)
{
    public const int MaxNodes = 9;

    /// <summary>Null for a correct algorithm.</summary>
    public Mutant? Mutant { get; init; }

    /// <summary>What provokes the mutant, where its algorithm says so.</summary>
    public LiveMutant? Recipe { get; init; }

    private Seq<LinkRule> Rules => Recipe?.Rules ?? [];

    /// <summary>The family with which the simulator runs the same roles; null if there is none.</summary>
    public ScenarioFamily? Family => Mutant?.Family ?? Form.Test.Family;

    /// <summary>Whether it is a mutant without steady users, whose roles do their work once: a long run gives it only one chance.</summary>
    public bool ActsOnce => Mutant is { Family: var family } && Recipe is null
        && new ScenarioLoad(Form, family.With(Parameters.ToMap(pair => pair.Key, pair => pair.Value)), Parameters).Load is null;

    public string Promise => Mutant is null ? Form.Test.Promise
        : $"None: it is wrong on purpose, and should break {string.Join(" or ", Mutant.Breaks)}. It ignores this: {Mutant.GivesUp}";

    /// <summary>The faults of a request, with their times.</summary>
    /// <exception cref="BadInput">They make no sense, or processes cannot be given them.</exception>
    public FaultPlan PlanFor(TestRequest request, Scenario scenario, Set<NodeId> nodes)
    {
        var clockError = ProcessPace.ClockErrorOf(Form.Test, scenario);
        if (Mutant is null || request is not { Faults: null, Plan: null })
        {
            var given = request.ReadPlan();
            var drawn = FaultPlanner.Draw(
                request.FaultsOn(FaultHosts.RoleProcesses), ProcessPace.For(Form.Test, request.Time),
                nodes, request.Seed, request.Time, scenario, clockError);
            return FaultPlanner.Merge(given, drawn.Schedule, request.Time);
        }

        // By default, a mutant gets the faults that are known to provoke it.
        if (!Rules.IsEmpty)
        {
            return FaultPlan.None with { Links = [.. Rules.Select((rule, i) => rule with { Id = $"l{i + 1}" })] };
        }

        var options = ProcessPace.Like(Mutant.Simulate.Faults, scenario);
        var provoking = FaultPlanner.WithAFault(
            request.Seed, request.Time, seed => FaultPlanner.Draw(nodes, options, seed, request.Time, clockError));
        return FaultPlanner.Merge(FaultPlan.None, provoking.Schedule, request.Time);
    }

    /// <summary>The parameters with which <see cref="Family"/> has the same nodes; null if no single parameter gives it those.</summary>
    public IReadOnlyDictionary<string, int>? SimulatedValues(int nodes)
    {
        if (Family is not { } family || Form.Started is not null)
        {
            return null;
        }

        var given = Recipe is null
            ? Parameters.ToMap(pair => pair.Key, pair => pair.Value)
            : ScenarioArguments.Read(Recipe.Arguments(nodes));
        var shared = given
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

    /// <exception cref="BadInput">The parameters do not fit, or a lab cannot have the family's nodes.</exception>
    public static int NodesOf(ScenarioFamily family, Dictionary<string, int> values)
    {
        try
        {
            var nodes = family.With(values.ToMap(pair => pair.Key, pair => pair.Value)).Nodes;
            return nodes.IsSubsetOf(NodeId.Range(MaxNodes).ToSet())
                ? nodes.Max(node => node.Name[1] - '0')
                : throw new BadInput($"{family.Name} runs on {string.Join(", ", nodes)}, and a lab has at most n1 to n{MaxNodes}: "
                    + "lab simulate runs it.");
        }
        catch (Exception e) when (e is FormatException or ArgumentException)
        {
            throw new BadInput(e.Message);
        }
    }
}
