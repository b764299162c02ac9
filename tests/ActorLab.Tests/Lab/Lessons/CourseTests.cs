using System.Text.RegularExpressions;
using ActorLab.Lab;
using ActorLab.Tests.Architecture;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

/// <summary>The shape of the lessons that ship. The specs play them.</summary>
public sealed partial class CourseTests
{
    [Fact]
    public void Every_file_is_a_lesson_that_has_a_goal_and_checks_each_step()
    {
        var files = Directory.EnumerateFiles(Path.Combine(Repository.Root, "src"), "*.lesson", SearchOption.AllDirectories);
        var names = AlgorithmIndex.Course.Lessons.Select(lesson => lesson.Name);
        Assert.Equal(files.Select(Path.GetFileNameWithoutExtension).Order(), names.Order());
        Assert.All(names.Select(AlgorithmIndex.Course.Find), plan =>
        {
            Assert.True(plan.Steps.Any(step => step.Goal is not null), $"{plan.Name} has no goal that the reader reaches by hand.");
            Assert.All(plan.Steps, step => Assert.True(
                step.Commands.Any(command => !command.See.IsEmpty) || step.Goal?.Got.IsEmpty == false, $"{plan.Name}: {step.Title}"));
        });
    }

    [Fact]
    public void The_rows_of_the_course_are_the_lessons_in_their_order()
    {
        var rows = Row().Matches(File.ReadAllText(Path.Combine(Repository.Root, "docs", "course.md"))).Select(row => row.Groups[1].Value);
        Assert.Equal(AlgorithmIndex.Course.All.Select(plan => AlgorithmIndex.Known.FullName(plan.Name)), rows);
        Assert.Equal(Enumerable.Range(1, AlgorithmIndex.Course.All.Count), AlgorithmIndex.Course.All.Select(plan => plan.Number ?? 0));
    }

    [Theory]
    [InlineData("2pc", "two-phase-commit")]
    [InlineData("single-decree-paxos", "paxos")]
    [InlineData("transactions", "acid")]
    public void The_name_of_an_algorithm_means_its_first_lesson(string name, string lesson) =>
        Assert.Equal(lesson, AlgorithmIndex.Course.Find(name).Name);

    [Fact]
    public void A_lesson_on_programs_is_refused_in_a_lab_with_its_address_in_the_playground()
    {
        var course = AlgorithmIndex.Course;
        Assert.All(ProgramCourse.Lessons, lesson =>
            Assert.Contains($"#lesson/{lesson.Name} ", course.WhyNotInLab(course.Find(lesson.Name)), StringComparison.Ordinal));
        Assert.Null(course.WhyNotInLab(course.Find("akka-actors")));
    }

    [GeneratedRegex(@"(?m)^\| \[.*\| `(?:lab learn |#lesson/)([a-z-]+)` \|")]
    private static partial Regex Row();
}
