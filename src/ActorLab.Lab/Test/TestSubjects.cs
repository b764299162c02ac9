using ActorLab.Console;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Exhibits;
using ActorLab.Workbench;

namespace ActorLab.Lab;

/// <summary>Looks up the name that <c>lab test</c> was given among this program's algorithms.</summary>
internal static class TestSubjects
{
    /// <exception cref="BadInput">There is no such thing, or its parameters do not fit.</exception>
    public static TestSubject Of(TestRequest request)
    {
        if (AlgorithmIndex.FindForm(Aliases.Scenario(request.Name)) is { } form)
        {
            return new(
                form, Workloads.Of, CheckCommand.Values(form.Name, form.Parameters, request.Values), request.Nodes ?? form.Test.Nodes);
        }

        var name = request.Name.StartsWith(AlgorithmIndex.AsChecked, StringComparison.Ordinal)
            ? request.Name[AlgorithmIndex.AsChecked.Length..]
            : request.Name;
        var family = AlgorithmIndex.Known.FindFamily(AlgorithmIndex.Known.FamilyName(name)) ?? throw new BadInput(Suggest.Unknown(
            "algorithm", name,
            AlgorithmIndex.Known.NamesLike(name, AlgorithmIndex.FormNames.Union(AlgorithmIndex.Families.Select(one => one.Name)))));
        var mutant = AlgorithmIndex.Mutants.FirstOrDefault(one => one.Family.Name == family.Name);
        if (request.Values.Count == 0
            && LiveMutants.All.FirstOrDefault(one => one.Recipe.Mutant.Family.Name == family.Name) is { Recipe: { } recipe } live)
        {
            return new(live.Scenario, Workloads.Of, new Dictionary<string, int>(), request.Nodes ?? live.Scenario.Test.Nodes)
            {
                Mutant = mutant,
                Recipe = recipe,
            };
        }

        var values = CheckCommand.Values(family.Name, family.Parameters, request.Values);
        foreach (var (key, value) in mutant?.Simulate.Values ?? [])
        {
            values.TryAdd(key, value);
        }

        var nodes = TestSubject.NodesOf(family, values);
        return request.Nodes is { } asked && asked != nodes
            ? throw new BadInput($"{family.Name} has {Counted.Of(nodes, "node")} with these parameters, not {asked}: "
                + "use --set, as lab simulate --list shows.")
            : new(AlgorithmIndex.Catalogue.Find(AlgorithmIndex.AsChecked + family.Name), Workloads.Of, values, nodes) { Mutant = mutant };
    }
}
