using System.Runtime.CompilerServices;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Models;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>The algorithms of this process. Projects below this one get what they need of them as arguments.</summary>
public static class AlgorithmIndex
{
    /// <summary>The prefix of a family that nodes run as the checker explores it, such as <c>check:ping-pong</c>.</summary>
    public const string AsChecked = AlgorithmSet.AsChecked;

    /// <summary>The prefix of a scenario's copy, with disks of its own, that <c>lab test</c> runs in a user's lab.</summary>
    internal const string AsTested = "test:";

    private static readonly ConditionalWeakTable<ClusterForm, LabScenario> Offered = [];

    private static IEnumerable<Algorithm>? _given;

    /// <summary>Sorted by name, without mutants.</summary>
    public static IReadOnlyList<ScenarioFamily> Families => Known.Families;

    public static IReadOnlyList<Mutant> Mutants => Known.Mutants;

    /// <summary>What runs on the cluster with a palette of its own, in the order of the algorithms.</summary>
    public static IReadOnlyList<LabScenario> Forms => field ??= [.. FormsOneByOne()];

    /// <summary>Everything that nodes can run.</summary>
    public static ScenarioCatalogue Catalogue => field ??= new(FormsOneByOne(), () => Known.CheckerBuild)
    {
        Others = name => FormOfFamily(name) ?? LiveMutants.Find(name) ?? CopyOf(name),
        ClientApi = Exhibits.Etcd.EtcdApi.Api,
    };

    public static IEnumerable<string> FormNames => Forms.Select(form => form.Name);

    /// <summary>The families and the textbook models, sorted.</summary>
    public static IEnumerable<string> CheckNames => Known.CheckNames;

    /// <summary>The classics, unless the program gave others.</summary>
    internal static AlgorithmSet Known { get; } = new(() => [.. InOrder]);

    internal static Course Course => field ??= new(Known);

    internal static RecordedScenarios Recorded => new(Known, () => Catalogue);

    /// <summary>The names that the textbook models have taken, with the code that builds each.</summary>
    internal static Seq<(string Name, Delegate Build)> Reserved =>
        [.. RegisterModels.All.Select(family => (family.Name, (Delegate)family.Build)), .. ModelList.All.Select(family => (family.Name, (Delegate)family.Build))];

    private static IEnumerable<Algorithm> InOrder => _given ??= ClassicList.OneByOne();

    /// <summary>A family or a mutant, by name or alias.</summary>
    /// <exception cref="BadInput">There is none; the sentence lists the known ones.</exception>
    public static ScenarioFamily Family(string name) => Known.Family(name);

    /// <summary>Null for a scenario without a palette of its own.</summary>
    public static LabScenario? FindForm(string name) => FormsOneByOne().FirstOrDefault(form => form.Name == name);

    public static bool RunsOnNodes(string name) => FindForm(name) is not null || FormOfFamily(name) is not null;

    /// <summary>The name of the family that a mutant changes.</summary>
    public static string OriginalOf(Mutant mutant) => AlgorithmSet.OriginalOf(mutant);

    /// <returns>False if the process has its algorithms already.</returns>
    internal static bool TryUse(Seq<Algorithm> algorithms)
    {
        var isFirst = _given is null;
        _given ??= algorithms;
        return isFirst;
    }

    private static IEnumerable<LabScenario> FormsOneByOne() =>
        InOrder.SelectMany(algorithm => algorithm.Forms).Select(form => Offered.GetValue(form, own => new LabScenario(own)));

    private static ScenarioEntry? CopyOf(string name) =>
        name.StartsWith(AsTested, StringComparison.Ordinal) && Catalogue.FindOrNull(name[AsTested.Length..]) is { } form
            ? form with { Name = name, Build = request => form.Build(request) with { Name = name } }
            : null;

    private static ScenarioEntry? FormOfFamily(string name) =>
        Known.FindAsChecked(name) is { } family
            ? new ScenarioEntry(new ClusterForm(name, family.Summary, request => family.With(request.Parameters) with { Name = name })
            {
                Parameters = family.Parameters,
                Test = new TestForm { Family = family },
            })
            : null;
}
