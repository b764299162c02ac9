using ActorLab.Console;
using ActorLab.Lab;
using ActorLab.Workbench;

namespace ActorLab.Tests.Lab;

public sealed class LessonFileTests
{
    private const string Head = "title: T\nstep: S\n";

    [Theory]
    [InlineData("", "\n")]
    [InlineData("\uFEFF", "\r\n")]
    public void A_lesson_reads_the_same_however_it_was_saved(string mark, string newline)
    {
        var plan = LessonFile.Parse("mine", mark + """
            title: Leaders
            # A remark.
            nodes: 3
            run: raft --set members=123

            step: Who leads?
            predict: Is there
              a leader?
            wrong: No.
            right: Yes.
            until: raft status
            within: 5s
            see: {leader} leads
            do: node kill {leader}
            why: It was {leader}.
            """.ReplaceLineEndings(newline), "mine.lesson");

        Assert.Equal(("Leaders", 3, "raft"), (plan.Title, plan.Nodes, AlgorithmIndex.Course.ScenarioOf(plan)));
        var step = Assert.Single(plan.Steps);
        Assert.Equal(new Prediction("Is there a leader?", ["No.", "Yes."], 1), step.Prediction);
        Assert.Equal(
            [
                new LessonCommand("raft status", 11) { Repeats = true, Within = TimeSpan.FromSeconds(5), See = ["{leader} leads"] },
                new LessonCommand("node kill {leader}", 14),
            ],
            step.Commands.ToList());
    }

    [Theory]
    [InlineData("but")]
    [InlineData("level")]
    [InlineData("goal")]
    [InlineData("hint")]
    [InlineData("code")]
    [InlineData("hide")]
    [InlineData("call")]
    public void An_indented_key_that_is_newer_than_a_released_file_continues_a_text(string key) =>
        Assert.Equal($"W {key}: X", LessonFile.Parse("f", Head + $"do: node list\nwhy: W\n  {key}: X", "f").Steps[0].Why);

    [Theory]
    [InlineData("", "f is not a lesson")]
    [InlineData("title: T", "f is not a lesson")]
    [InlineData("{ \"steps\": [] }", "line 1: \"{ \"steps\": [] }\" is not key: value")]
    [InlineData("titel: T", "line 1: Unknown key \"titel\". Did you mean title?")]
    [InlineData("title: T\ntitle: U\nstep: S", "line 2: title: was already given in line 1")]
    [InlineData("title: T\ndo: node list", "line 2: do: belongs to a step")]
    [InlineData("title: T\nnodes: 10\nstep: S\ndo: node list\nwhy: W", "line 2: nodes: needs a whole number from 1 to 9")]
    [InlineData("title: T\ncall: n1\nstep: S\ndo: node list\nwhy: W", "line 2: call: needs a term and its plain name")]
    [InlineData(Head + "run: raft", "line 3: run: belongs before the first step")]
    [InlineData(Head + "why: W", "line 2: This step has no command")]
    [InlineData(Head + "do: node list", "line 2: This step explains nothing")]
    [InlineData(Head + "do:", "line 3: do: needs a text")]
    [InlineData(Head + "  do: node list", "line 3: A key starts its line")]
    [InlineData(Head + "see: n1", "line 3: see: is about a command")]
    [InlineData(Head + "do: node list\nsee: * *", "line 4: This pattern matches every line")]
    [InlineData(Head + "do: node list\nwithin: 1h", "line 4: within: needs a time")]
    [InlineData(Head + "do: node kill {leader}\nsee: {leader}", "line 3: {leader} has no value yet")]
    [InlineData(Head + "do: raft put \"a b", "line 3: The quote \" is not closed")]
    [InlineData(Head + "do: node list\nwhy: W\nright: R", "line 5: right: answers a question")]
    [InlineData(Head + "predict: P\nwrong: A\nwrong: B\ndo: node list\nwhy: W", "line 3: A prediction needs one right:")]
    [InlineData(Head + "do: node list\nwhy: W\nright: R\nbut: B", "line 6: but: says why an answer is wrong")]
    [InlineData(Head + "do: node list\nwhy: W\nwrong: A\nbut: B\nbut: C", "line 7: but: says why an answer is wrong")]
    [InlineData(Head + "do: node list\nwhy: W\nwrong: A\nbut: {leader}", "line 6: {leader} has no value yet")]
    [InlineData(Head + "do: pbm node list", "line 3: Write the command without pbm")]
    [InlineData(Head + "do: lesson next", "line 3: A lesson cannot run the commands of lessons")]
    [InlineData(Head + "do: lab up", "line 3: Of the program lab, a lesson runs only check")]
    [InlineData(Head + "do: lab check increment --out=story", "line 3: A lesson cannot use the switch --out")]
    [InlineData(Head + "do: lab check ../increment", "line 3: A lesson names no files")]
    [InlineData(Head + "do: lab check @arguments", "line 3: A lesson names no files")]
    [InlineData(Head + "do: node list\nwhy: W\nlevel: L\nstep: S", "line 5: The first step needs a level: too")]
    [InlineData("title: T\nlevel: L\nsay: S", "line 3: A level begins with a step")]
    [InlineData("title: T\nlevel: L", "line 2: A level begins with a step")]
    [InlineData(Head + "hint: H\ndo: node list\nwhy: W", "line 3: hint: belongs to a goal")]
    [InlineData(Head + "goal: G\nagain: G", "line 4: A step has at most one goal")]
    [InlineData(Head + "do: node list\ngoal: G\ncheck: node list\nwhy: W", "line 4: This goal has no solution")]
    [InlineData(Head + "goal: G\ndo: node kill n1\nwhy: W", "line 3: Nothing says when this goal is reached")]
    [InlineData(Head + "goal: G\ncheck: node list\ndo: node kill n1\nwhy: W", "line 3: Write check: after the solution")]
    [InlineData(Head + "goal: G\npredict: P\ndo: node kill n1\ngot: n1", "line 3: A step has a goal or a prediction")]
    [InlineData(Head + "goal: G\nbutton: Kill\ndo: node kill n1\ngot: n1", "line 4: button: needs a label and a command")]
    [InlineData(Head + "goal: G\nbutton: B = lesson next\ndo: node kill n1\ngot: n1", "line 4: A lesson cannot run the commands")]
    [InlineData(Head + "goal: G\nbutton: B = node add --app x\ndo: node kill n1\ngot: n1", "line 4: A lesson cannot build")]
    [InlineData(Head + "goal: G\npace: soon\ndo: node kill n1\ngot: n1", "line 4: pace: needs a time")]
    public void A_mistake_is_named_with_its_line(string text, string sentence) =>
        Assert.Contains(sentence, Assert.Throws<BadInput>(() => LessonFile.Parse("f", text, "f")).Message, StringComparison.Ordinal);

    [Fact]
    public void A_lesson_has_at_most_120_steps()
    {
        Assert.Equal(120, LessonFile.Parse("f", With(120), "f").Steps.Count);
        var refusal = Assert.Throws<BadInput>(() => LessonFile.Parse("f", With(121), "f"));
        Assert.Equal("f, line 362: A lesson has at most 120 steps.", refusal.Message);

        static string With(int steps) => "title: T\n" + string.Concat(Enumerable.Repeat("step: S\ndo: node list\nwhy: W\n", steps));
    }

    [Theory]
    [InlineData("n1 leader", "n1    leader  4", true)]
    [InlineData("7", "17", false)]
    [InlineData("n1", "n10", false)]
    [InlineData("a * c", "a b b c", true)]
    [InlineData("a * c", "a c", true)]
    [InlineData("a * c", "ab c", false)]
    [InlineData("under *.n3", "under 12.n3", true)]
    [InlineData("(a|b)+", "ab", false)]
    [InlineData("{x} beats {x}", "n1 beats n2", false)]
    [InlineData("{x} beats {x}", "1.n2 beats 1.n2", true)]
    public void A_pattern_matches_whole_words(string pattern, string line, bool matches) =>
        Assert.Equal(matches, LinePattern.Match(pattern, line, default) is not null);
}
