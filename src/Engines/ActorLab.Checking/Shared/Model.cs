using ActorLab.Core;
using ActorLab.Core.Figures;

namespace ActorLab.Checking;

/// <summary>
/// A shared-variable model: variables, and labelled steps that read and write them. Build one with <see cref="ModelBuilder"/>.
/// </summary>
public sealed class Model
{
    internal Model()
    {
    }

    public required string Name { get; init; }

    public required Seq<Property> Properties { get; init; }

    /// <summary>The fairness conditions that temporal properties may rely on: which steps cannot be postponed forever.</summary>
    public Seq<Fairness> Fairness { get; init; }

    /// <summary>Symmetric nodes: permuting their names in any behaviour gives another valid behaviour. Empty if there are none.</summary>
    public Set<NodeId> Interchangeable { get; init; }

    /// <summary>Limits the checker: it does not explore beyond a world where this is false. Null for no limit.</summary>
    public Func<IWorld, bool>? Constraint { get; init; }

    /// <summary>
    /// The worlds in which the model may end. Any other world without a possible step is a deadlock.
    /// </summary>
    public Func<IWorld, bool> ValidEnd { get; init; } = _ => false;

    internal IReadOnlyList<SlotOfModel> Slots { get; init; } = [];

    internal IReadOnlyList<Func<ValueTable>> Variables { get; init; } = [];

    internal IReadOnlyList<StepOfModel> Steps { get; init; } = [];

    internal Func<State, IEnumerable<Figure>>? Figures { get; init; }

    /// <summary>What a start must satisfy, besides the values of each variable.</summary>
    internal IReadOnlyList<Func<State, bool>> StartsWhere { get; init; } = [];
}

/// <summary>A parameterized set of shared-variable models.</summary>
/// <param name="Name">The name on the command line, in lower case.</param>
/// <param name="Summary">A one-sentence description.</param>
/// <param name="Source">The original paper or specification, with its path.</param>
/// <param name="Parameters">The parameters that users can set, which are the constants of the original.</param>
/// <param name="Build">Builds the model for the given parameter values.</param>
public sealed record ModelFamily(
    string Name, string Summary, string Source, Seq<ScenarioParameter> Parameters, Func<ScenarioArguments, Model> Build) : IModelFamily
{
    string IModelFamily.Name => Name;

    Delegate IModelFamily.Build => Build;

    /// <summary>Builds the model with these parameter values, and the defaults for the rest.</summary>
    /// <exception cref="FormatException">A parameter is unknown, or a value is out of range.</exception>
    public Model With(params ReadOnlySpan<(string Name, int Value)> arguments) =>
        Build(new ScenarioArguments(Name, Parameters, Map.Of(arguments)));
}

/// <summary>One slot of a world.</summary>
/// <param name="Name">Of the variable.</param>
/// <param name="Variable">Its number.</param>
/// <param name="Key">In a table, the key; else null.</param>
/// <param name="Initial">The numbers of the values that it may start with.</param>
internal sealed record SlotOfModel(string Name, int Variable, object? Key, Func<ValueTable[], int[]> Initial)
{
    public string Text => Key is null ? Name : $"{Name}[{Canonical.Text(Key)}]";
}

/// <summary>Steps that are tried together: of a process all, of an action one for a parameter.</summary>
/// <param name="Process">Whose steps.</param>
/// <param name="Detail">The parameter or the process; null if there is none.</param>
/// <param name="Run">Takes the step, and returns the name of its label.</param>
internal sealed record StepOfModel(string Process, object? Detail, Func<ModelStep, string> Run);
