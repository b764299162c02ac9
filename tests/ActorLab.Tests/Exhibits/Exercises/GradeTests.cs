using System.Text.Json;
using System.Xml.Linq;
using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Exhibits;
using ActorLab.Lab;
using ActorLab.Simulation;
using ActorLab.Workbench;
using Microsoft.CodeAnalysis.CSharp;
using Xunit.Abstractions;

namespace ActorLab.Tests.Lab;

/// <summary>The proof that <c>lab grade</c> grades. The part on processes needs a student's program: see <c>.ci/packages</c>.</summary>
[Trait("Tier", "CI")]
public sealed class GradeTests(ITestOutputHelper output)
{
    public static TheoryData<string> Tasks => [.. Submission.Tasks.Select(task => task.Name)];

    public static TheoryData<string> Mistakes => [.. Mistake.Plausible.Select(one => one.Name)];

    public static TheoryData<string> Accidents => [.. Mistake.Accidents.Select(one => one.Name)];

    public static TheoryData<string> Variants => [.. Mistake.Harmless.Select(one => one.Name)];

    public static TheoryData<string> Alternatives => [.. Solutions.TasksWithAlternative];

    [Fact]
    public void There_are_eleven_tasks_of_100_points_with_at_least_three_mistakes_each()
    {
        Assert.Equal(11, Submission.Tasks.Count);
        Assert.All(Submission.Tasks, task => Assert.Equal(100, task.Parts.Sum(part => part.Points)));
        Assert.All(Submission.Tasks, task => Assert.True(Mistake.Plausible.Count(one => one.Task == task.Name) >= 3));
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    [Trait("Tier", "Weekly")]
    public async Task The_reference_solution_passes(string task) => AssertPasses(await GradeOf(task, Solutions.Reference));

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_part_that_holds_says_how_much_each_scenario_judged()
    {
        var grade = await GradeOf("reliable-delivery", Solutions.Reference);
        AssertPasses(grade);
        Assert.Equal(
            "No violation in any of the 65 states. Scenario echoes: No violation in any of the 31 states.", grade.Parts[1].Sentence);
    }

    [Theory]
    [MemberData(nameof(Alternatives))]
    [Trait("Tier", "Weekly")]
    public async Task A_solution_of_another_design_passes(string task) => AssertPasses(await GradeOf(task, Solutions.Alternative));

    [Theory]
    [InlineData("quorum-register")]
    [InlineData("single-decree-paxos")]
    [InlineData("raft-election")]
    public void Only_a_solution_that_ignores_the_number_of_nodes_is_spared_other_sizes(string task)
    {
        Assert.Equal(
            "takes two nodes for a majority even among nine",
            ThreeNodeProbe.EvidenceOf(Solutions.Of(task, Solutions.Alternative), CancellationToken.None));
        Assert.Null(ThreeNodeProbe.EvidenceOf(Solutions.Of(task, Solutions.Reference), CancellationToken.None));
    }

    /// <summary>The solution takes half of the nodes for a majority, which is right among three.</summary>
    [Theory]
    [InlineData("nodes.Count > 5", "Linearizability is violated")]
    [InlineData("nodes.Count == 4", "The solution threw InvalidOperationException: oops")]
    [InlineData("nodes.Count != 3", "The solution threw InvalidOperationException: oops")]
    [Trait("Tier", "Weekly")]
    public void An_exception_spares_no_size(string when, string says)
    {
        var text = Solutions.ReferenceOf("quorum-register").Replace("nodes.Count / 2", "(nodes.Count - 1) / 2", StringComparison.Ordinal);
        var grade = GradeOfPart("quorum-register", Throwing(text, when), "writers");
        Assert.Contains(says, grade.Sentence, StringComparison.Ordinal);
        Assert.Equal(VerdictKind.Violated, grade.Verdict);
    }

    /// <summary>Each takes two nodes for a majority. The second also has a table of three.</summary>
    [Theory]
    [InlineData("1", "Scenario four: Not checked", "Graded on three nodes only")]
    [InlineData("1 + (new int[3])[nodes.ToList().IndexOf(sender)]", "IndexOutOfRangeException", null)]
    [Trait("Tier", "Weekly")]
    public void A_solution_for_three_nodes_must_not_throw_among_more(string half, string says, string? caveat)
    {
        var text = Solutions.ReferenceOf("quorum-register").Replace("nodes.Count / 2", half, StringComparison.Ordinal);
        Assert.NotNull(ThreeNodeProbe.EvidenceOf(Compile("quorum-register", text), CancellationToken.None));
        var grade = GradeOfPart("quorum-register", text, "writers");
        Assert.Contains(says, grade.Sentence, StringComparison.Ordinal);
        Assert.Equal(caveat is null ? VerdictKind.Violated : VerdictKind.Holds, grade.Verdict);
        Assert.Equal(caveat, grade.Caveat?[..caveat!.Length]);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void A_newer_task_takes_no_solution_for_three_nodes()
    {
        var text = Solutions.ReferenceOf("raft-log");
        Assert.Contains("nodes.Count / 2", text, StringComparison.Ordinal);
        var solution = Compile("raft-log", text.Replace("nodes.Count / 2", "1", StringComparison.Ordinal));
        Assert.Null(ThreeNodeProbe.EvidenceOf(solution, CancellationToken.None));
    }

    [Theory]
    [InlineData(1, "There is no run in which a second server becomes leader")]
    [InlineData(2, "There is no run in which a server leads again after another has")]
    [Trait("Tier", "Weekly")]
    public void A_log_that_elects_no_later_leader_fails_the_changes_of_leader(int lastTerm, string says)
    {
        var text = Solutions.ReferenceOf("raft-log")
            .Replace("case VoteGranted:", $"case VoteGranted when state.Term <= {lastTerm}:", StringComparison.Ordinal);
        var grade = GradeOfPart("raft-log", text, "change");
        Assert.Equal(VerdictKind.Violated, grade.Verdict);
        Assert.StartsWith(says, grade.Sentence, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("quorum-register", "writers", "Linearizability")]
    [InlineData("single-decree-paxos", "duel", "Agreement")]
    [Trait("Tier", "Weekly")]
    public void Half_of_four_nodes_is_not_a_majority(string task, string part, string property)
    {
        var text = Solutions.ReferenceOf(task).Replace("nodes.Count / 2", "(nodes.Count - 1) / 2", StringComparison.Ordinal);
        var grade = GradeOfPart(task, text, part);
        Assert.Equal(property, grade.Property);
        Assert.StartsWith($"check {task}-four ", grade.Again, StringComparison.Ordinal);
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public void A_candidate_of_another_design_that_counts_replies_is_caught()
    {
        var grade = GradeOfPart("raft-election", Solutions.Read("other/counts-replies.cs"), "rivals");
        Assert.Equal(("Elected By A Majority", 4), (grade.Property, grade.Steps));
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_log_that_follows_figure_2_passes_unless_it_believes_a_reply_of_an_earlier_term()
    {
        var text = Solutions.Read("other/raft-log.cs");
        AssertPasses(await Grading.UntilBroken(Compile("raft-log", text), shrinks: false));
        var confused = text.Replace("when isCurrent && state.IsLeader", "when state.IsLeader", StringComparison.Ordinal);
        var grade = GradeOfPart("raft-log", confused, "change");
        Assert.Equal(VerdictKind.Violated, grade.Verdict);
        Assert.StartsWith("check raft-log-second-term ", grade.Again, StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Variants))]
    [Trait("Tier", "Weekly")]
    public async Task Another_right_solution_passes(string name) =>
        AssertPasses(await GradeOf(Mistake.Harmless.Single(one => one.Name == name).Task, name));

    [Theory]
    [MemberData(nameof(Tasks))]
    [Trait("Tier", "Weekly")]
    public async Task The_skeleton_does_nothing_and_gets_no_points(string task)
    {
        Grade? last = null;
        await foreach (var grade in new Grader(Solutions.Of(task, Solutions.Skeleton), Grading.NoHurry, LiveScenarios.NewTester).Grades())
        {
            last = grade;
        }

        Assert.Equal((0, 1), (last!.Points, last.Exit));
        Assert.NotNull(last.Parts[0].Property);
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void Each_rule_is_tested_by_the_solution_and_none_by_its_start(string task)
    {
        var submission = Solutions.Of(task, Solutions.Reference);
        var (scenario, options) = MutantMatrix.RunsOf(submission.FamilyOf(submission.Task.Parts[0]), new("", FaultOptions.None));
        var start = Simulator.Run(scenario, options with { MaxTurns = submission.Task.Nodes.Count });
        var whole = Simulator.Run(scenario, options);

        Assert.All(submission.Referee.Rules, rule =>
        {
            Assert.NotEmpty(rule.Assumes);
            Assert.Equal(VerdictKind.NotJudged, start.FindingOf(rule.Name));
            Assert.Equal(VerdictKind.Holds, whole.FindingOf(rule.Name));
        });
    }

    [Theory]
    [MemberData(nameof(Tasks))]
    public void The_template_offers_the_task_and_states_its_properties(string task)
    {
        var (folder, rules) = (Solutions.TemplateOf(task), Submission.Tasks.Single(known => known.Name == task).Rules);
        var text = File.ReadAllText(Path.Combine(folder, "README.md"));
        Assert.All(rules, rule => Assert.Contains($"| {rule.Name} |", text, StringComparison.Ordinal));
        Assert.Contains(
            $"tasks/{task}/", File.ReadAllText(Path.Combine(folder, "../../../exercise.template.json")), StringComparison.Ordinal);
    }

    [Theory]
    [MemberData(nameof(Mistakes))]
    [Trait("Tier", "Weekly")]
    public async Task A_mistake_passes_without_faults_and_is_caught_in_25_steps(string name)
    {
        var mistake = Mistake.Plausible.Single(one => one.Name == name);
        var grade = await GradeOf(mistake.Task, name);
        Assert.Equal(VerdictKind.Holds, grade.Parts[0].Verdict);
        var caught = Assert.Single(grade.Parts, part => part.Verdict == VerdictKind.Violated);
        output.WriteLine($"| {mistake.Task} | {name} | {caught.Property} | {caught.Steps} |");
        Assert.Equal(mistake.Breaks, caught.Property);
        Assert.InRange(caught.Steps!.Value, 1, 25);
        Assert.Contains(caught.Story, line => line.StartsWith($"{caught.Steps,3} ", StringComparison.Ordinal));
    }

    [Theory]
    [MemberData(nameof(Accidents))]
    public async Task A_solution_that_loops_or_throws_gets_one_sentence(string words)
    {
        var accident = Mistake.Accidents.Single(one => one.Name == words);
        var loops = accident.Wrong.Contains(Mistake.Released, StringComparison.Ordinal);
        var grade = await GradeOf(accident.Task, words, loops ? new TurnWatchdog(patience: 10) : null);
        if (loops)
        {
            AppContext.SetData(Mistake.Released, true);
        }

        var broken = Assert.Single(grade.Parts, part => part.Verdict == VerdictKind.Violated);
        Assert.Contains(words, broken.Sentence, StringComparison.Ordinal);
        Assert.DoesNotContain('\n', broken.Sentence);
        Assert.Equal(accident.Breaks, broken.Property);
    }

    [Fact]
    public void Endless_recursion_is_named() => Assert.StartsWith(
        "The stack overflowed in Node.Receive:",
        GradeWorker.WhyEnded(134, ["Stack overflow.", "Repeated 9 times:", "   at System.Math.Max(Int64)", "   at Node.Receive(State)"]),
        StringComparison.Ordinal);

    [Fact]
    public async Task Without_time_the_grade_is_undecided_and_never_green()
    {
        Grade? last = null;
        await foreach (var grade in new Grader(Solutions.Of("mutex", Solutions.Reference), TimeSpan.Zero, LiveScenarios.NewTester).Grades())
        {
            last = grade;
        }

        Assert.Equal((0, 3), (last!.Points, last.Exit));
        Assert.Equal("5", GradeCommand.JUnitOf(last).Descendants("testsuite").Single().Attribute("errors")!.Value);
    }

    [Fact]
    public async Task Programs_get_the_points_and_the_story_in_the_students_types()
    {
        var grade = await GradeOf("mutex", "does not break ties");
        var json = JsonDocument.Parse(grade.ToJson()).RootElement;
        Assert.Equal((20, 100, "broken"), (json.GetProperty("points").GetInt32(), json.GetProperty("maxPoints").GetInt32(),
            json.GetProperty("verdict").GetString()));
        var failure = XDocument.Parse(GradeCommand.JUnitOf(grade).ToString()).Descendants("failure").Single();
        Assert.Equal("Mutual Exclusion", failure.Attribute("type")!.Value);
        Assert.Contains("receives Request { Number = 1 }", failure.Value, StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("grade /no/such/folder", "There is no exercise in /no/such/folder")]
    [InlineData("grade --time 0s", "--time needs a time above 0")]
    [InlineData("grade --junit /no/such/grade.xml", "there is no folder /no/such")]
    public async Task Bad_input_is_a_sentence_and_exit_code_2(string line, string sentence)
    {
        var error = new StringWriter();
        Assert.Equal(2, await LabCommandLine.Run(line.Split(' '), error));
        Assert.Contains(MissingFolder.AsOnThisSystem(sentence), error.ToString(), StringComparison.Ordinal);
    }

    private static void AssertPasses(Grade grade) =>
        Assert.All(grade.Parts.SkipLast(1), part => Assert.True(part.Verdict == VerdictKind.Holds, $"{part.Name}: {part.Sentence}"));

    private static string Throwing(string text, string when) => text.Replace(
        "new Node(nodes)", $"new Node({when} ? throw new InvalidOperationException(\"oops\") : nodes)", StringComparison.Ordinal);

    private static Submission Compile(string task, string text) => StudentCompiler.SubmissionIn(
        StudentCompiler.Load(StudentCompiler.Prepare("One", [CSharpSyntaxTree.ParseText($"namespace One; {text}")])), "One", task);

    private static PartGrade GradeOfPart(string task, string text, string part)
    {
        var solution = Compile(task, text);
        return new Grader(solution, Grading.NoHurry, LiveScenarios.NewTester).InProcess(
            solution.Task.Parts.Single(one => one.Name == part),
            Grade.Blank(solution.Task).Parts.Single(one => one.Name == part),
            CancellationToken.None);
    }

    private static Task<Grade> GradeOf(string task, string name, TurnWatchdog? watch = null) =>
        Grading.UntilBroken(Solutions.Of(task, name), shrinks: true, watch);
}
