using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary><c>lab check --example</c>: one run that shows what the algorithm does.</summary>
internal static class ExampleRun
{
    private const int MaxWalk = 20;

    /// <summary>Shows nothing beside a counterexample, which is the run to read then.</summary>
    public static void Show(IRenderer renderer, StoryWords words, CheckTarget target, CheckResult result)
    {
        if (result.Counterexample is not null || result.Distinct == 0)
        {
            return;
        }

        var reached = Choose(result);
        var story = reached?.Story ?? Walk(target);
        renderer.Show(new Output.Line([Cell.Strong(reached is null
            ? $"An example: one run of {Counted.Of(story.Steps.Count, "step")}."
            : $"An example: a shortest run that reaches {reached.Property.Name}, in {Counted.Of(story.Steps.Count, "step")}.")]));
        StoryWords.Show(renderer, words.Example(story));
        if (reached is not null)
        {
            renderer.Show(new Output.Line([$"{reached.Property.Name}: {reached.Property.Claim}"]));
        }
    }

    /// <summary>The story with the most kinds of messages shows the most of a protocol; of several such, the shortest.</summary>
    private static Verdict? Choose(CheckResult result) => result.Verdicts
        .Where(verdict => verdict is { Kind: VerdictKind.Reached, Story.Steps.IsEmpty: false })
        .OrderByDescending(verdict => verdict.Story!.Steps.Where(step => step.Kind is StepKind.Deliver or StepKind.Step)
            .Select(step => step.Label ?? (step.Input as Input.Deliver)?.Message.GetType().Name).Distinct().Count())
        .ThenBy(verdict => verdict.Story!.Steps.Count)
        .FirstOrDefault();

    /// <summary>Where no <c>Sometimes</c> names a goal: at every world, the first step that changes something.</summary>
    private static Story Walk(CheckTarget target)
    {
        var story = target.Replay([0], null).Story;
        while (story.Steps.Count < MaxWalk && Longer(target, story) is { } longer)
        {
            story = longer;
        }

        return story;
    }

    private static Story? Longer(CheckTarget target, Story story)
    {
        for (var ordinal = 0; ; ordinal++)
        {
            try
            {
                var longer = target.Replay(story.Ordinals.Add(ordinal), null).Story;
                if (longer.Steps[^1] is { Error: null } last && !(last.Changes.IsEmpty && last.Effects.IsEmpty))
                {
                    return longer;
                }
            }
            catch (InvalidOperationException)
            {
                return null; // There is no step with that ordinal.
            }
        }
    }
}
