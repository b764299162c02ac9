using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>What <c>lab up --run</c> can run.</summary>
public static class Scenarios
{
    /// <summary>Those with a palette of their own, in the order of the list.</summary>
    public static IReadOnlyList<LabScenario> Known { get; } =
        [.. Lab.Known.SelectMany(algorithm => algorithm.OnCluster).Select(form => form as LabScenario ?? new LabScenario(form))];

    public static IEnumerable<string> Names => Known.Select(scenario => scenario.Name);

    /// <summary>For node processes.</summary>
    public static ScenarioCatalogue Catalogue { get; } = new(Known)
    {
        Build = ReplayFile.ThisBuild,
        Others = name => OfFamily(name) ?? LiveMutants.Find(name),
        ClientApi = Etcd.EtcdApi.Api,
    };

    /// <summary>Before the name of a scenario that nodes run as <c>lab check</c> knows it, such as <c>check:ping-pong</c>.</summary>
    public const string AsChecked = "check:";

    /// <summary>What nodes run of a scenario that <c>lab check</c> knows, wrong variants included: as its parameters say.</summary>
    private static ScenarioEntry? OfFamily(string name) =>
        name.StartsWith(AsChecked, StringComparison.Ordinal)
        && Checkable.All.Concat(Checkable.Mutants).FirstOrDefault(known => known.Name == name[AsChecked.Length..])?.Family is { } family
            ? new ScenarioEntry(new ClusterForm(name, family.Summary, request => family.With(request.Parameters) with { Name = name })
            {
                Parameters = family.Parameters,
            })
            : null;

    /// <summary>A scenario of a family, as the checker explores it.</summary>
    /// <exception cref="FormatException">The parameters do not fit.</exception>
    public static Scenario Of(ScenarioFamily family, IReadOnlyDictionary<string, int> parameters) =>
        HistoryJudge.ForChecker(family, new ScenarioArguments(family.Name, family.Parameters, Map<string, int>.Empty.SetAll(parameters)));

    /// <summary>What users may set as it starts.</summary>
    /// <exception cref="BadInput">There is no such scenario.</exception>
    public static Seq<ScenarioParameter> ParametersOf(string name)
    {
        try
        {
            return Catalogue.Find(name).Parameters;
        }
        catch (NodeRefusal refusal)
        {
            throw new BadInput(refusal.Message);
        }
    }

    /// <summary>Whether nodes can run it, with a palette of its own or without.</summary>
    public static bool Exists(string name) => Find(name) is not null || OfFamily(name) is not null;

    /// <summary>Null for one without a palette of its own.</summary>
    public static LabScenario? Find(string name) => Known.FirstOrDefault(scenario => scenario.Name == name);
}
