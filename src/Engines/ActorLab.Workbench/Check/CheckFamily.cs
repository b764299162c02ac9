using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>One thing that can be checked, with its parameters filled in.</summary>
/// <param name="Properties">What it claims, followed by <see cref="ModelChecker.DeadlockFreedom"/>.</param>
/// <param name="Check">Explores it.</param>
/// <param name="Replay">Takes the steps of a story again.</param>
public sealed record CheckTarget(
    Seq<Property> Properties, Func<CheckOptions, CheckResult> Check, Func<Seq<int>, int?, Replayed> Replay)
{
    /// <summary>Computes valencies; null for what is no consensus scenario.</summary>
    public Func<CheckOptions, ValencyResult>? Valency { get; init; }

    /// <summary>Of a consensus scenario what an undecided run breaks, and by which fairness.</summary>
    public (Property.Temporal Claim, Seq<Fairness> Fairness)? Undecided { get; init; }

    /// <summary>What is checked; null for a model over shared variables.</summary>
    public Scenario? Scenario { get; init; }
}

/// <summary>A family of scenarios or of models over shared variables, as the checker takes it.</summary>
/// <param name="Name">As <c>lab check</c> takes it.</param>
/// <param name="Summary">One sentence.</param>
/// <param name="Source">Where it comes from.</param>
/// <param name="Parameters">What <c>--set</c> takes.</param>
/// <param name="HasRoles">Whether it has a network and nodes.</param>
/// <param name="Build">Fills in.</param>
public sealed record CheckFamily(
    string Name, string Summary, string Source, Seq<ScenarioParameter> Parameters, bool HasRoles,
    Func<ScenarioArguments, CheckWorld, CheckTarget> Build)
{
    /// <summary>The scenarios that it is made of; null for a model over shared variables.</summary>
    public ScenarioFamily? Family { get; init; }

    /// <exception cref="BadInput">Values that do not fit.</exception>
    public CheckTarget With(IReadOnlyDictionary<string, int> values, CheckWorld world)
    {
        if (!HasRoles && world.IsGiven)
        {
            throw new BadInput($"{Name} is a model over shared variables: message and node faults do not apply.");
        }

        var arguments = ArgumentsOf(Name, Parameters, values);
        return BadInputs.FromFormatOrArgument(() => Build(arguments, world));
    }

    /// <summary>The parameters, filled in.</summary>
    /// <exception cref="BadInput">An unknown name, or a value out of range.</exception>
    public static ScenarioArguments ArgumentsOf(
        string name, Seq<ScenarioParameter> parameters, IReadOnlyDictionary<string, int> values) =>
        GivenValues.ArgumentsOf(name, parameters, values);

    /// <summary>The scenarios or the textbook model of this name.</summary>
    /// <exception cref="BadInput">There is none; the sentence lists the known ones.</exception>
    public static CheckFamily Find(AlgorithmSet algorithms, string name) =>
        algorithms.Models.FirstOrDefault(known => known.Name == name) is { } model ? Of(model)
        : algorithms.FindFamily(algorithms.FamilyName(name)) is { } family ? Of(family)
        : throw new BadInput(Suggest.Unknown("model", name, algorithms.NamesLike(name, algorithms.CheckNames)));

    /// <summary>Everything that can be checked, sorted by name.</summary>
    internal static IEnumerable<CheckFamily> All(AlgorithmSet algorithms) => algorithms.CheckNames.Select(name => Find(algorithms, name));

    public static CheckFamily Of(ScenarioFamily family) => new(
        family.Name, family.Summary, family.Paper, family.Parameters, HasRoles: true, (arguments, world) =>
        {
            var scenario = world.ApplyTo(HistoryJudge.ForChecker(family, arguments));
            return new CheckTarget(
                scenario.Properties.Add(ModelChecker.DeadlockFreedom),
                options => ModelChecker.Check(scenario, options),
                (ordinals, loopsTo) => ModelChecker.Replay(scenario, ordinals, loopsTo))
            {
                Valency = scenario.Decision is null ? null : options => ModelChecker.Valency(scenario, options),
                Undecided = scenario.Decision is null ? null : ModelChecker.SomebodyDecides(scenario),
                Scenario = scenario,
            };
        })
    {
        Family = family,
    };

    private static CheckFamily Of(ModelFamily family) => new(
        family.Name, family.Summary, family.Source, family.Parameters, HasRoles: false, (arguments, _) =>
        {
            var model = family.Build(arguments);
            return new CheckTarget(
                model.Properties.Add(ModelChecker.DeadlockFreedom), options => ModelChecker.Check(model, options),
                (ordinals, loopsTo) => ModelChecker.Replay(model, ordinals, loopsTo));
        });
}
