using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Models;
using ActorLab.Simulation;

namespace ActorLab.Workbench;

/// <summary>
/// Finds the parts of some algorithms by name. Each part is indexed on first use, so a command pays only for what it needs.
/// </summary>
/// <param name="load">Called once, when the first of them is needed.</param>
public sealed class AlgorithmSet(Func<Seq<Algorithm>> load)
{
    /// <summary>The prefix of a family that nodes run as the checker explores it, such as <c>check:ping-pong</c>.</summary>
    public const string AsChecked = "check:";

    private Seq<Algorithm>? _all;

    public Seq<Algorithm> All => _all ??= load();

    /// <summary>Sorted by name, without mutants.</summary>
    public IReadOnlyList<ScenarioFamily> Families => field ??=
    [
        .. All.SelectMany(algorithm => algorithm.Families).Concat(RegisterModels.All)
            .OrderBy(family => family.Name, StringComparer.Ordinal),
    ];

    public IReadOnlyList<Mutant> Mutants => field ??= [.. All.SelectMany(algorithm => algorithm.Mutants)];

    /// <summary>Those of the algorithms, then those on the textbook's models.</summary>
    public IEnumerable<Lesson> Lessons => All.SelectMany(algorithm => algorithm.Lessons).Concat(ModelList.Lessons);

    /// <summary>The textbook's locks, then those of the algorithms.</summary>
    public IEnumerable<LockModel> Locks => LockModel.All.Concat(All.SelectMany(algorithm => algorithm.Models).OfType<LockModel>());

    /// <summary>The textbook's models, then those of the algorithms. Finding one of the first builds no algorithm.</summary>
    public IEnumerable<ModelFamily> Models
    {
        get
        {
            foreach (var model in ModelList.All)
            {
                yield return model;
            }

            foreach (var model in All.SelectMany(algorithm => algorithm.Models))
            {
                yield return (model as LockModel)?.Family ?? (ModelFamily)model;
            }
        }
    }

    /// <summary>The families and the models, sorted.</summary>
    public IEnumerable<string> CheckNames =>
        Families.Select(family => family.Name).Concat(Models.Select(model => model.Name)).Order(StringComparer.Ordinal);

    /// <summary>The build that counterexamples and recordings name.</summary>
    public string CheckerBuild => field ??= BuildName.Of(All, typeof(ModelChecker), typeof(ModelList));

    /// <summary>The build that simulated runs name.</summary>
    public string SimulatorBuild => field ??= BuildName.Of(All, typeof(Simulator), typeof(ModelList));

    /// <summary>The name of the family that a mutant changes.</summary>
    public static string OriginalOf(Mutant mutant) => mutant.Family.Name.Split(':')[0];

    /// <summary>A family or a mutant, by name or alias.</summary>
    /// <exception cref="BadInput">There is none; the sentence lists the known ones.</exception>
    public ScenarioFamily Family(string name) => FindFamily(FamilyName(name))
        ?? throw new BadInput(CheckNames.Contains(name)
            ? $"{name} is a model over shared variables: it has no nodes and no messages to simulate. lab check {name} explores it."
            : Suggest.Unknown("scenario", name, NamesLike(name, Families.Select(family => family.Name))));

    public ScenarioFamily? FindFamily(string name) =>
        Families.FirstOrDefault(family => family.Name == name) ?? Mutants.FirstOrDefault(mutant => mutant.Family.Name == name)?.Family;

    /// <summary>The family or mutant that an alias stands for; any other name is returned unchanged. A real name always wins.</summary>
    public string FamilyName(string name) => name.Split(':', 2) is [var original, var mutant]
        ? $"{FamilyName(original)}:{mutant}"
        : WithAlias(name) is { Families: [var first, ..] } && !CheckNames.Contains(name) ? first.Name : name;

    /// <summary>The name that nodes use for a scenario or an alias; any other name is returned unchanged.</summary>
    public string ScenarioName(string name) =>
        new[]
        {
            name,
            WithAlias(name) is { OnCluster: [var own, ..] } algorithm && algorithm.Name == name ? own.Name : null,
            AsChecked + name,
            WithAlias(name)?.OnCluster.FirstOrDefault()?.Name,
            AsChecked + FamilyName(name.StartsWith(AsChecked, StringComparison.Ordinal) ? name[AsChecked.Length..] : name),
        }.OfType<string>().FirstOrDefault(RunsOnNodes, name);

    /// <summary>A family, a mutant or a lesson, as lists show it.</summary>
    public string FullName(string name) => FullNames.Of(name, All.FirstOrDefault(one => one.Name == FullNames.FirstWord(name))?.Aliases);

    /// <summary>The family of a name such as <c>check:ping-pong</c>.</summary>
    public ScenarioFamily? FindAsChecked(string name) =>
        name.StartsWith(AsChecked, StringComparison.Ordinal) ? FindFamily(name[AsChecked.Length..]) : null;

    public Algorithm? WithAlias(string name) =>
        All.FirstOrDefault(algorithm => algorithm.Aliases.Contains(name, StringComparer.OrdinalIgnoreCase));

    /// <summary>What an unknown name may have meant: with a colon a mutant, preferably of its algorithm; otherwise a plain name.</summary>
    public IEnumerable<string> NamesLike(string name, IEnumerable<string> plain)
    {
        if (!name.Contains(':'))
        {
            return plain;
        }

        var own = Mutants.Where(mutant => OriginalOf(mutant) == FamilyName(name.Split(':')[0])).ToList();
        return (own.Count > 0 ? own : Mutants).Select(mutant => mutant.Family.Name);
    }

    private bool RunsOnNodes(string name) =>
        All.SelectMany(algorithm => algorithm.Forms).Any(form => form.Name == name) || FindAsChecked(name) is not null;
}
