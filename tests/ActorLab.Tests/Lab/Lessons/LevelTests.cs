using System.Text.Json.Nodes;
using ActorLab.Lab;
using ActorLab.Tests.Architecture;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>How much there is to read and to do in the lessons of the three paths.</summary>
public sealed class LevelTests(Xunit.Abstractions.ITestOutputHelper output)
{
    private const int MaxWords = 45, MaxMedianWords = 28, MaxScreens = 8, MaxWordsBeforeAction = 50;

    public static TheoryData<string> Names => [.. OnPaths];

    private static IEnumerable<string> OnPaths =>
        JsonNode.Parse(File.ReadAllText(Path.Combine(Repository.Root, "src", "ActorLab.Site", "Making", "paths.json")))!.AsArray()
            .SelectMany(path => path!["lessons"]!.AsArray()).Select(name => (string)name!).Distinct();

    [Theory]
    [MemberData(nameof(Names))]
    public void The_reader_has_a_goal_within_fifty_words(string name)
    {
        var steps = AlgorithmIndex.Course.Find(name).Steps;
        var first = Assert.Single(steps.Where(step => step.Goal is not null).Take(1));
        var read = steps.TakeWhile(step => step.Goal is null).SelectMany(ScreensOf).Append(ScreensOf(first).First());
        Assert.InRange(read.Sum(WordsIn), 1, MaxWordsBeforeAction);
    }

    [Theory]
    [MemberData(nameof(Names))]
    public void A_level_has_few_screens_and_a_screen_has_few_words(string name)
    {
        var plan = AlgorithmIndex.Course.Find(name);
        Assert.True(plan.HasLevels);
        Assert.DoesNotContain(
            plan.Levels, level => plan.Steps.Take(level.Last).Skip(level.First - 1).SelectMany(ScreensOf).Count() > MaxScreens);
        Assert.DoesNotContain(plan.Steps.SelectMany(ScreensOf), screen => WordsIn(screen) > MaxWords);
    }

    [Fact]
    public void Half_of_all_screens_are_short()
    {
        var steps = OnPaths.SelectMany(name => AlgorithmIndex.Course.Find(name).Steps).ToList();
        var counts = steps.SelectMany(ScreensOf).Select(WordsIn).Order().ToList();
        var median = counts[counts.Count / 2];
        var goals = steps.Count(step => step.Goal is not null);
        output.WriteLine($"{goals} goals in {steps.Count} steps; {counts.Count} screens, with a median of {median} words");
        Assert.InRange(median, 1, MaxMedianWords);
    }

    /// <summary>The words above the stage, as the page puts them together. An explanation counts with its longest opening.</summary>
    private static IEnumerable<string> ScreensOf(LessonStep step)
    {
        var prediction = step.Prediction;
        yield return $"{step.Goal?.Text} {step.Say} {prediction?.Question} {string.Join(' ', prediction?.Choices ?? [])}";
        if (step.Why != "")
        {
            var opening = prediction?.Reasons.Values.Append(prediction.Choices[prediction.Right]).MaxBy(WordsIn);
            yield return $"{opening} {step.Why}";
        }
    }

    private static int WordsIn(string text) => text.Split(' ').Count(word => word.Any(char.IsLetterOrDigit));
}
