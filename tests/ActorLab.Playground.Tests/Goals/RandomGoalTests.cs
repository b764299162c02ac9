using ActorLab.BrowserPrograms;
using ActorLab.Core;
using ActorLab.Site;
using ActorLab.Workbench;
using Xunit.Abstractions;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>Claim: a lesson calls a goal reached exactly when its stage shows that, and then explains what has really happened.</summary>
public sealed class RandomGoalTests(PageProcess process, ITestOutputHelper output) : IClassFixture<PageProcess>
{
    private static readonly Course Course = new(Page.Algorithms);

    public static TheoryData<string> OnRoles => [.. Course.All.Where(plan => !NeedsAkka(plan)).Select(plan => plan.Name)];

    public static TheoryData<string> OnAkka => [.. Course.All.Where(NeedsAkka).Select(plan => plan.Name)];

    [Fact]
    public void Each_lesson_has_a_goal() =>
        Assert.Empty(Course.All.Where(plan => plan.Steps.All(step => step.Goal is null)).Select(plan => plan.Name));

    [Fact]
    public void Each_goal_has_a_statement() => Assert.Equal(
        Course.All.SelectMany(plan => plan.Steps.Where(step => step.Goal is not null).Select(step => $"{plan.Name}: {step.Title}")).Order(),
        GoalStatement.All.SelectMany(lesson => lesson.Value.Select(statement => $"{lesson.Key}: {statement.Step}")).Order());

    [Theory]
    [MemberData(nameof(OnRoles))]
    [Trait("Tier", "CI")]
    public void A_few_plays_of_each_goal_on_roles_agree_with_its_statement(string lesson) => AssertRight(TrialOf(lesson, plays: 8).Run());

    [Theory]
    [MemberData(nameof(OnRoles))]
    [Trait("Tier", "Weekly")]
    public void Many_plays_of_each_goal_on_roles_agree_with_its_statement(string lesson) => AssertRight(TrialOf(lesson, plays: 40).Run());

    [Theory]
    [MemberData(nameof(OnAkka))]
    [Trait("Tier", "Weekly")]
    public async Task Plays_of_each_goal_on_Akka_agree_with_its_statement(string lesson) =>
        AssertRight(await process.Run(TrialOf(lesson, plays: Course.NeedsPlayground(Course.Find(lesson)) ? 60 : 16)));

    /// <summary>The source has the other edits of the statements too, compiled as the reader's would be.</summary>
    internal static GoalTrial TrialOf(string lesson, int plays)
    {
        var plan = Course.Find(lesson);
        var source = BuiltSite.Json($"lessons/{lesson}.json")["source"]!.AsObject();
        if (GoalStatement.All[lesson].Any(statement => statement.Edits.Length > 0))
        {
            var edits = GoalStatement.All[lesson].ToLookup(statement => statement.Step, statement => statement.Edits);
            var steps = plan.Steps.Select(step => step with
            {
                Commands = [.. step.Commands, .. edits[step.Title].SelectMany(GoalPlay.LinesOf).Select(line => new LessonCommand(line, 0))],
            });
            LessonPrograms.AddTo(source, BuiltSite.Inputs, plan with { Steps = [.. steps] });
        }

        return new GoalTrial(source.ToJsonString(), plays);
    }

    internal static bool NeedsAkka(LessonPlan plan) => ClusterLessonHost.Takes(plan) || Course.NeedsPlayground(plan);

    private void AssertRight(GoalScore[] scores)
    {
        foreach (var score in scores)
        {
            output.WriteLine($"{score.Step}: {score.Plays} plays, {score.Reached} reached, {score.Wrong.Count} wrong");
        }

        var wrong = scores.Where(score => score.Wrong.Count > 0)
            .Select(score => $"{score.Step}: {score.Wrong.MinBy(play => play.Moves.Count)}");
        Assert.True(!wrong.Any(), string.Join('\n', wrong));
        Assert.DoesNotContain(scores, score => score.Reached == 0);
    }
}
