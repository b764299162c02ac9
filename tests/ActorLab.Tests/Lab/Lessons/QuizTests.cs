using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>The course's questions cannot be answered from the form of their answers.</summary>
public sealed class QuizTests
{
    /// <summary>Each says whether a student who follows it would consider an answer, given all answers.</summary>
    private static readonly Dictionary<string, Func<string, List<string>, bool>> Tricks = new()
    {
        ["shortest"] = (one, all) => one.Length == all.Min(other => other.Length),
        ["longest"] = (one, all) => one.Length == all.Max(other => other.Length),
        ["of middle length"] = (one, all) => one.Length == all.Select(other => other.Length).Order().ElementAt(all.Count / 2),
        ["first"] = (one, all) => one == all[0],
        ["second"] = (one, all) => one == all[1],
        ["last"] = (one, all) => one == all[^1],
        ["Yes"] = (one, _) => Opening(one) == "Yes",
        ["No"] = (one, _) => Opening(one) == "No",
        ["the only Yes or No"] = (one, all) => Opening(one) is "Yes" or "No" && all.Count(other => Opening(other) == Opening(one)) == 1,
    };

    public static TheoryData<string> TrickNames => [.. Tricks.Keys];

    private static IEnumerable<Prediction> Questions =>
        AlgorithmIndex.Course.All.SelectMany(plan => plan.Steps).Select(step => step.Prediction).OfType<Prediction>();

    /// <summary>A trick that does much worse than chance also helps, since it rules an answer out.</summary>
    [Theory]
    [MemberData(nameof(TrickNames))]
    public void A_trick_does_about_as_well_as_chance(string trick)
    {
        var tries = (
            from question in Questions
            let picked = question.Choices.Where(one => Tricks[trick](one, [.. question.Choices])).ToList()
            where picked.Count > 0
            let won = picked.Contains(question.Choices[question.Right]) ? 1.0 / picked.Count : 0
            select (Won: won, Chance: 1.0 / question.Choices.Count)).ToList();
        Assert.InRange(tries.Sum(one => one.Won) / tries.Sum(one => one.Chance), 0.75, 1.25);
    }

    [Fact]
    public void Answers_are_of_similar_length_and_none_is_a_bare_Yes_or_No() => Assert.All(Questions, question =>
    {
        Assert.DoesNotContain(question.Choices, one => one.TrimEnd('.') is "Yes" or "No");
        Assert.True(question.Choices.Max(one => one.Length) <= 2 * question.Choices.Min(one => one.Length), question.Question);
    });

    [Fact]
    public void Each_wrong_answer_has_its_reason() =>
        Assert.All(Questions, question => Assert.True(question.Reasons.Count == question.Choices.Count - 1, question.Question));

    private static string Opening(string answer) => answer.Split(',', '.', ':')[0];
}
