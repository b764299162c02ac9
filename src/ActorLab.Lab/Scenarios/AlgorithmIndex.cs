using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Models;

namespace ActorLab.Lab;

/// <summary>Finds the parts of this process's algorithms by name. Each part is indexed on first use, so a command pays only for what it needs.</summary>
[EditorBrowsable(EditorBrowsableState.Never)]
public static class AlgorithmIndex
{
    /// <summary>The prefix of a family that nodes run as the checker explores it, such as <c>check:ping-pong</c>.</summary>
    public const string AsChecked = "check:";

    /// <summary>Sorted by name, without mutants.</summary>
    public static IReadOnlyList<ScenarioFamily> Families => field ??=
        [.. Lab.Known.SelectMany(algorithm => algorithm.Families).Concat(RegisterModels.All).OrderBy(family => family.Name, StringComparer.Ordinal)];

    public static IReadOnlyList<Mutant> Mutants => field ??= [.. Lab.Known.SelectMany(algorithm => algorithm.Mutants)];

    /// <summary>What runs on the cluster with a palette of its own, in the order of the algorithms.</summary>
    public static IReadOnlyList<LabScenario> Forms => field ??=
        [.. Lab.Known.SelectMany(algorithm => algorithm.Forms).Select(form => new LabScenario(form))];

    /// <summary>Everything that nodes can run.</summary>
    public static ScenarioCatalogue Catalogue => field ??= new(Forms)
    {
        Build = ReplayFile.ThisBuild,
        Others = name => FormOfFamily(name) ?? LiveMutants.Find(name),
        ClientApi = Etcd.EtcdApi.Api,
    };

    public static IEnumerable<string> FormNames => Forms.Select(form => form.Name);

    /// <summary>The families and the textbook models, sorted.</summary>
    public static IEnumerable<string> CheckNames =>
        Families.Select(family => family.Name).Concat(ModelList.All.Select(model => model.Name)).Order(StringComparer.Ordinal);

    /// <summary>The names that the textbook models have taken, with the code that builds each.</summary>
    internal static Seq<(string Name, Delegate Build)> Reserved =>
        [.. RegisterModels.All.Select(family => (family.Name, (Delegate)family.Build)), .. ModelList.All.Select(family => (family.Name, (Delegate)family.Build))];

    /// <summary>A family or a mutant, by name or alias.</summary>
    /// <exception cref="BadInput">There is none; the sentence lists the known ones.</exception>
    public static ScenarioFamily Family(string name) => FindFamily(Aliases.Family(name))
        ?? throw new BadInput(CheckNames.Contains(name)
            ? $"{name} is a model over shared variables: it has no nodes and no messages to simulate. lab check {name} explores it."
            : Suggest.Unknown("scenario", name, NamesLike(name, Families.Select(family => family.Name))));

    /// <summary>Null for a scenario without a palette of its own.</summary>
    public static LabScenario? FindForm(string name) => Forms.FirstOrDefault(form => form.Name == name);

    public static bool RunsOnNodes(string name) => FindForm(name) is not null || FormOfFamily(name) is not null;

    /// <summary>The name of the family that a mutant changes.</summary>
    public static string OriginalOf(Mutant mutant) => mutant.Family.Name.Split(':')[0];

    internal static ScenarioFamily? FindFamily(string name) =>
        Families.FirstOrDefault(family => family.Name == name) ?? Mutants.FirstOrDefault(mutant => mutant.Family.Name == name)?.Family;

    /// <summary>What an unknown name may have meant: with a colon a mutant, preferably of its algorithm; otherwise one of the plain names.</summary>
    internal static IEnumerable<string> NamesLike(string name, IEnumerable<string> plain)
    {
        if (!name.Contains(':'))
        {
            return plain;
        }

        var own = Mutants.Where(mutant => OriginalOf(mutant) == name.Split(':')[0]).ToList();
        return (own.Count > 0 ? own : Mutants).Select(mutant => mutant.Family.Name);
    }

    private static ScenarioEntry? FormOfFamily(string name) =>
        name.StartsWith(AsChecked, StringComparison.Ordinal) && FindFamily(name[AsChecked.Length..]) is { } family
            ? new ScenarioEntry(new ClusterForm(name, family.Summary, request => family.With(request.Parameters) with { Name = name })
            {
                Parameters = family.Parameters,
                Test = new TestForm { Family = family },
            })
            : null;
}
