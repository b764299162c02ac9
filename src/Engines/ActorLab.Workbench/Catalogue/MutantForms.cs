using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Makes a scenario of its own from a mutant that a form offers to the live page.</summary>
public static class MutantForms
{
    public const string Prefix = "mutant:";

    /// <summary>The result has the type of the right form.</summary>
    public static ClusterForm Of(ClusterForm right, LiveMutant recipe)
    {
        var name = $"{Prefix}{right.Name}:{recipe.Mutant.Name}";
        return right with
        {
            Name = name,
            Summary = $"Wrong on purpose. It ignores this: {recipe.Mutant.GivesUp}",
            Parameters = [],
            Live = right.Live with { Setting = _ => null }, // it has numbers of its own
            Build = request =>
                recipe.Adapt(recipe.Mutant.Family.With(ScenarioArguments.Read(recipe.Arguments(request.Nodes.Count)))) with { Name = name },
        };
    }
}
