using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A counterexample in a file whose steps were taken again, and still are what the file says.</summary>
public sealed record StoryReplay(CheckTarget Target, Story Story)
{
    /// <summary>Takes the steps again.</summary>
    /// <exception cref="BadInput">The file speaks of what this version has not.</exception>
    /// <exception cref="CommandFailed">It is another story now, or one that breaks nothing.</exception>
    public static StoryReplay Of(AlgorithmSet algorithms, ReplayFile file)
    {
        try
        {
            return Take(algorithms, file);
        }
        catch (TakesOtherSteps other)
        {
            throw other.AsFailure(file.Name, file.Build == algorithms.CheckerBuild);
        }
    }

    /// <inheritdoc cref="Of" />
    /// <exception cref="TakesOtherSteps">It is another story now, or one that breaks nothing.</exception>
    public static StoryReplay Take(AlgorithmSet algorithms, ReplayFile file)
    {
        var target = CheckFamily.Find(algorithms, file.Name).With(file.Values, file.World);
        Replayed replayed;
        try
        {
            replayed = target.Replay(Seq.ToSeq(file.Ordinals), file.LoopsTo);
        }
        catch (Exception error) when (error is InvalidOperationException or ArgumentException or NotSupportedException)
        {
            throw new TakesOtherSteps(error.Message.TrimEnd('.'));
        }

        var steps = replayed.Story.Steps.Select(step => step.Text).ToList();
        var roles = (target.Scenario?.Placements ?? []).Select(placement => placement.Role).DistinctBy(role => role.DiskType).ToList();
        var stored = Array.ConvertAll(file.Steps, step => roles.Aggregate(step ?? "", (text, role) => role.ReadStoredText(text)));
        for (var i = 0; i < Math.Max(steps.Count, file.Steps.Length); i++)
        {
            if (steps.ElementAtOrDefault(i) != stored.ElementAtOrDefault(i))
            {
                throw new TakesOtherSteps(
                    $"step {i + 1} was \"{SafeText.Shorten(file.Steps.ElementAtOrDefault(i) ?? "nothing", 200)}\" "
                    + $"and is \"{SafeText.Shorten(steps.ElementAtOrDefault(i) ?? "nothing", 200)}\" now");
            }
        }

        return WhyNot(file, target, replayed) is { } reason
            ? throw new TakesOtherSteps($"it does not show the violation that it names, because {reason}")
            : new StoryReplay(target, replayed.Story);
    }

    /// <summary>Why the story does not show what the file says; null if it does.</summary>
    private static string? WhyNot(ReplayFile file, CheckTarget target, Replayed replayed)
    {
        if (target.Undecided is var (claim, fairness) && claim.Name == file.Property)
        {
            return replayed.WhyNot(claim, fairness);
        }

        var property = target.Properties.FirstOrDefault(property => property.Name == file.Property);
        return property is null && file.Property is { } name
            ? throw new BadInput(Suggest.Unknown($"property of {file.Name}", name, target.Properties.Select(known => known.Name)))
            : replayed.WhyNot(property);
    }
}
