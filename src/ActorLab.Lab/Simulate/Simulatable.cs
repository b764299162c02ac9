using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Simulation;

namespace ActorLab.Lab;

/// <summary>A kind of scenarios that the simulator runs.</summary>
/// <param name="Family">The scenarios: those of <c>lab check</c>, and mutants.</param>
/// <param name="Load">What users ask for as long as a run lasts; null where the scenario's own workload is all.</param>
/// <param name="Promises">What must be true of histories and come true in the quiet part, beside the scenario's own properties.</param>
public sealed record Simulatable(ScenarioFamily Family, Func<Scenario, ClientLoad?> Load, Func<ScenarioArguments, Seq<Property>> Promises)
{
    /// <summary>The property by which histories of the key-value store are judged.</summary>
    public static Property.OfHistory Linearizability => LinearizabilityJudge.OfStore.Property;

    /// <summary>What the judge makes of a history of the key-value store.</summary>
    public static HistoryJudgement JudgementOf(History history, LinearizabilityOptions limits) => LinearizabilityJudge.OfStore.Judge(history, limits);

    /// <summary>How a scenario of this kind is run: with its own properties and its users', who ask until most of the quiet part is over.</summary>
    public SimulationOptions OptionsFor(
        Scenario scenario, ScenarioArguments arguments, FaultOptions faults, TimeSpan time, TimeSpan quiet, int users = 1) =>
        new()
        {
            VirtualTime = time,
            Quiet = quiet,
            MaxTurns = long.MaxValue,
            Faults = faults,
            ClockError = FaultList.ClockErrorOf(faults),
            Properties = scenario.Properties.AddRange(Promises(arguments)),
            Clients = Load(scenario) is { } load ? load with { Users = users, Until = time - (quiet / 4) } : null,
        };

    /// <summary>All there are, by name.</summary>
    public static IReadOnlyList<Simulatable> All { get; } =
    [
        .. Checkable.All.Select(checkable => checkable.Family).OfType<ScenarioFamily>()
            .OrderBy(family => family.Name, StringComparer.Ordinal)
            .Select(Of),
    ];

    /// <summary>The wrong variants, such as <c>raft:forgets-its-vote</c>.</summary>
    public static IReadOnlyList<Simulatable> Mutants { get; } = [.. MutantList.All.Select(mutant => Of(mutant.Family))];

    /// <exception cref="BadInput">There is none of this name; the sentence lists the known ones.</exception>
    public static Simulatable Find(string name) =>
        All.Concat(Mutants).FirstOrDefault(known => known.Family.Name == Aliases.Family(name))
        ?? throw new BadInput(Checkable.All.Any(known => known.Name == name)
            ? $"{name} is a model over shared variables: it has no nodes and no messages to simulate. lab check {name} explores it."
            : Suggest.Unknown("scenario", name, MutantList.NamesLike(name, All.Select(known => known.Family.Name))));

    internal static Simulatable Of(ScenarioFamily family) => new(
        family, family.Load,
        given => HistoryJudge.Of(family, given) is { } judge ? family.Promises(given).Add(judge.Property) : family.Promises(given));
}
