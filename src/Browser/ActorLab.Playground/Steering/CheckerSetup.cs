using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>What the checker is given for a steered run.</summary>
/// <param name="Target">The scenario or model, with its parameters and faults.</param>
/// <param name="Model">Null for a scenario of roles.</param>
public sealed record CheckerSetup(CheckTarget Target, Model? Model)
{
    /// <exception cref="BadInput">The setup makes no sense.</exception>
    public static CheckerSetup Of(AlgorithmSet algorithms, Setup setup)
    {
        if (setup.Cluster is not null)
        {
            throw new BadInput("The checker cannot explore a lesson's nodes. Open the algorithm from the front page instead.");
        }

        var target = CheckFamily.Find(algorithms, setup.Name).With(setup.Values, setup.World);
        if (setup.Origin is not null && target.Scenario is { } scenario)
        {
            target = target with { Scenario = scenario with { Workload = AskedOperations.OfOrigin(algorithms, setup) } };
        }

        if (!setup.Properties.IsEmpty)
        {
            target = WithOnly(setup.Properties, target);
        }

        var family = target.Scenario is null ? algorithms.Models.First(model => model.Name == setup.Name) : null;
        return new CheckerSetup(target, family?.Build(CheckFamily.ArgumentsOf(setup.Name, family.Parameters, setup.Values)));
    }

    /// <summary>A walker that has seen nothing. It offers every order of delivery, also where the checker may try only one.</summary>
    public Walker NewWalker() =>
        new(Model is null ? new RoleSpace(Target.Scenario! with { RoundsCommute = false }) : new SharedSpace(Model));

    /// <summary>The story of some moves, as <c>lab check</c> would tell it.</summary>
    public Story StoryOf(IEnumerable<string> moves) =>
        Target.Replay([.. NewWalker().Follow(moves).Select(step => step.Ordinal)], null).Story;

    public List<string> MovesOf(Story story) => NewWalker().Follow(story.Ordinals).ConvertAll(step => step.Move);

    private static CheckTarget WithOnly(Seq<string> names, CheckTarget target)
    {
        var scenario = target.Scenario ?? throw new BadInput("A model without roles is always checked for all its properties.");
        Seq<Property> chosen = [.. names.Distinct().Select(name => target.Properties.FirstOrDefault(property => property.Name == name)
            ?? throw new BadInput(Suggest.Unknown("property", name, target.Properties.Select(property => property.Name))))];
        return target with { Properties = chosen, Scenario = scenario with { Properties = chosen } };
    }
}
