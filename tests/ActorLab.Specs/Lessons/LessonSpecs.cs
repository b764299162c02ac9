using ActorLab.Specs.Live;
using ActorLab.Specs.Processes;
using static ActorLab.Specs.Lessons.Classroom;

namespace ActorLab.Specs.Lessons;

/// <summary>Claim: what a lesson says will happen does happen, on real processes and in the checker.</summary>
[Trait("Tier", "CI")]
public sealed class LessonSpecs(Classroom room) : IClassFixture<Classroom>
{
    private const string Own = """
        title: <b>Mine</b>
        run: quorum
        step: Cut
        predict: Is n2 cut off?
        right: Yes.
        wrong: No.
        but: All its links are cut.
        do: partition isolate n2
        until: partition show
        see: n2 cut
        why: You cut it.
        step: Never
        until: node list
        within: 1s
        see: n7 running
        why: There is no n7.
        step: Forever
        until: node list
        within: 10m
        see: n8 running
        why: There is no n8.
        """;

    private const string OwnGoal = """
        title: Mine
        run: quorum
        step: Cut
        goal: Cut off two nodes.
        button: Cut off n3 = partition isolate n3
        pace: 200ms
        do: partition isolate n2,n3
        got: partition isolate
        got: partition isolate * --add
        why: You cut them off.
        """;

    public static TheoryData<string> Names => Classroom.Lessons(sharded: false);

    /// <summary>Every build plays them all on simulated nodes, in the tests of the playground.</summary>
    [Theory]
    [MemberData(nameof(Names))]
    [Trait("Tier", "Weekly")]
    public async Task Every_step_comes_true(string lesson) => await Play(await room.Lab("none"), lesson);

    [Theory]
    [InlineData("stateless-service")]
    [InlineData("raft-partition")]
    [Trait("Tier", "Weekly")]
    public async Task Each_goal_is_reached_by_hand(string lesson) => await PlayByHand(await room.Lab("none"), lesson);

    [Fact]
    public Task A_lesson_in_the_checker_finds_its_steps_by_the_words_of_its_own_algorithm() => Every_step_comes_true("paxos");

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_set_up_that_starts_a_node_waits_until_all_hear_each_other()
    {
        var lab = await room.Lab("none");
        await Says(lab, "node kill n2", "");
        await Says(lab, "lesson start hybrid-clocks", "");
        await Says(lab, "lesson next", "pbm> partition show");
        await Says(lab, "hybrid send n1 --node n2", "received by n1");
        await Says(lab, "lesson stop", "");
    }

    [Fact]
    [Trait("Tier", "Weekly")]
    public async Task A_student_may_act_by_hand_and_a_step_that_never_comes_true_stops_nothing()
    {
        var lab = await room.Lab("none");
        await Says(lab, $"lesson load {await Save(lab, Own)}", "scenario start quorum --fresh");
        await Says(lab, "lesson next", "Predict: Is n2 cut off?");
        await Says(lab, "lesson answer z", "choose from a, b", exit: 2);
        await Says(lab, "lesson answer b", "partition isolate n2");
        await Says(lab, "partition isolate n2", "cut");
        var (_, output) = await lab.Pbm("lesson next");
        Assert.DoesNotContain("pbm> partition isolate", output, StringComparison.Ordinal);
        Assert.Contains("You chose b, but it was a) Yes.", output, StringComparison.Ordinal);
        Assert.Contains("Why not b: All its links are cut.", output, StringComparison.Ordinal);

        await Says(lab, "lesson next", "Step 2 of 3: Never");
        await Says(lab, "lesson next", "This step did not come true within 1s: node list did not", exit: 1);
        await Says(lab, "lesson skip", "Step 3 of 3: Forever");

        var waiting = lab.Pbm("lesson next");
        await lab.Until(async () => (await lab.Pbm("lesson show")).Output.Contains("is running"), LabProcess.EndLimit, "the step runs");
        await Says(lab, "lesson next", "already running", exit: 1);
        await Says(lab, "lesson stop", "no lesson is open");
        Assert.Contains("closed while this step was running", (await waiting).Output, StringComparison.Ordinal);

        await Says(lab, "lesson start acid", "needs cluster sharding", exit: 1);
        await Says(lab, $"lesson load {await Save(lab, Own.Replace("partition show", "rm -r ."))}", "line 9: Unknown palette", exit: 2);
        await Says(lab, "lesson lab \"diagram run.json\"", "a lesson runs only", exit: 2);
        await Says(lab, "lesson next", "No lesson is open", exit: 1);
    }

    [Fact]
    public async Task A_student_reaches_goals_at_the_console_in_the_checker_and_on_real_nodes()
    {
        var lab = await room.Lab("none");
        await Says(lab, "lesson start paxos", "");
        await Says(lab, "lesson next", "Level 1 of");
        await Says(lab, "lesson next", "Goal: Get v2 chosen.");
        await Says(lab, "lesson move \"model deliver 'Accept from n1'\"", "out of reach");
        await Says(lab, "lesson undo", "Not yet");
        await Says(lab, "model take \"n1 crashes\"", "Nothing that can happen now matches", exit: 1);
        await Says(lab, "lesson hint", "A move that leads there: model move");
        await Says(lab, "model deliver \"Accept from n2\"", "v2");
        await Says(lab, "lesson move", "You have reached the goal.");

        await Says(lab, $"lesson load {await Save(lab, OwnGoal)}", "");
        await Says(lab, "lesson next", "Step 1 of 1");
        await Says(lab, "lesson next", "1) Cut off n3");
        await Says(lab, "lesson move 2", "No move has the number 2", exit: 2);
        await Says(lab, "lesson move 1", "Not yet");
        await Says(lab, "lesson undo", "Real nodes cannot go back", exit: 1);
        await Says(lab, "partition isolate n2 --add", "cut");
        await Says(lab, "lesson move", "You have reached the goal.");
        await Says(lab, "lesson stop", "");
    }

    [ProgramFact("chromium", "chromium")]
    [Trait("Tier", "Weekly")]
    public async Task The_panel_shows_the_same_lesson_beside_the_stage()
    {
        var lab = await room.Lab("none");
        await Says(lab, "lesson stop", "");
        await using var browser = await LiveBrowser.Start();
        var page = await browser.Open(await lab.NewLink());
        await page.Press("Lessons");
        await page.Press("Start paxos");
        await page.Press("Run this");
        await page.Shows(".lesson", "step 1 of");
        await page.Press("Run this");
        await page.Shows(".lesson", "Goal: Get v2 chosen.");
        await page.ClickAsync(".tour:has(.goal-moves.open) .flight:has-text('v2')");
        await page.Shows(".lesson", "✓ Get v2 chosen.");

        await page.Press("Lessons");
        await page.Press("Start raft-partition");
        await page.Shows(".lesson", "scenario start raft");
        await page.Press("Run this");
        await page.Shows(".lesson", "step 1 of");
        await page.Press("Run this");
        await page.Press("Show me");
        await page.Shows(".lesson .transcript", "not yet");
        await page.Shows(".side:has([data-node=n1]) ~ .side [data-node=n3]");
        var (ring, panel) = (await page.Locator("actor-stage").BoundingBoxAsync(), await page.Locator(".lesson").BoundingBoxAsync());
        Assert.True(panel!.X + panel.Width <= ring!.X && panel.Y + panel.Height <= 720);

        await Says(lab, "lesson next", "Step 2 of 4");
        await page.Shows(".lesson", "The larger side");
        await Says(lab, $"lesson load {await Save(lab, Own)}", "");
        await page.Shows(".lesson h2", "<b>Mine</b>");
        await page.Press("Close the lesson");
        await page.Locator(".lesson").WaitForAsync(new() { State = Microsoft.Playwright.WaitForSelectorState.Hidden });
        Assert.Empty(browser.Errors);
    }

    private static async Task<string> Save(LabProcess lab, string text)
    {
        var file = Path.Combine(lab.Folder, "own.lesson");
        await File.WriteAllTextAsync(file, text);
        return file;
    }
}
