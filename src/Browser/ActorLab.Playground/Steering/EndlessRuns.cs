using ActorLab.Checking;
using ActorLab.Checking.Kernel;

namespace ActorLab.Playground;

/// <summary>
/// Judges what must happen eventually on a steered run: the run could go on for ever by repeating its end, or by stopping.
/// </summary>
internal static class EndlessRuns
{
    /// <param name="space">In which the steps were taken.</param>
    /// <param name="way">The start and the steps. None has failed, and all stay within the checker's bounds.</param>
    /// <param name="property">What is judged.</param>
    /// <returns>How the run violates it, as a sentence; null if it does not.</returns>
    public static string? Violation(StateSpace space, IReadOnlyList<Offer> way, Property.Temporal property)
    {
        var worlds = way.Select(step => step.World!).ToList();
        var steps = way.Skip(1).Select(step => step.Step.Value).ToSeq();
        if (Violates(steps.Add(StoryStep.Stutter), [.. worlds, worlds[^1]], steps.Count))
        {
            return "No further step has to happen, so the run may stay like this for ever.";
        }

        // The longest cycle has the most steps, and so is the likeliest to be fair.
        var first = worlds.FindIndex(world => world.AsSpan().SequenceEqual(worlds[^1]));
        var when = first == 0 ? "at the start" : $"after step {first}";
        return first < steps.Count && Violates(steps, worlds, first)
            ? $"The state is as it was {when}, and the steps since then may repeat for ever."
            : null;

        bool Violates(Seq<StoryStep> taken, List<int[]> seen, int loopsTo) =>
            new StoryJudge(space, new Story([], taken) { LoopsTo = loopsTo }, seen).WhyNot(property, space.Fairness) is null;
    }
}
