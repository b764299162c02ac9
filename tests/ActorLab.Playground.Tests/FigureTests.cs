using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;
using ActorLab.Workbench;
using Xunit.Sdk;

namespace ActorLab.Tests.Playground;

public sealed class FigureTests
{
    private static readonly string Folder = Path.Combine(Repository.Root, "docs", "figures");

    private static JsonObject Course => JsonNode.Parse(File.ReadAllText(Path.Combine(Folder, "figures.json")))!.AsObject();

    public static TheoryData<string> Stills() => [.. Course.Select(figure => figure.Key)];

    /// <summary>If this fails after a change to a figure, run docs/scripts/playground/figures.mjs.</summary>
    [Theory]
    [MemberData(nameof(Stills))]
    [Trait("Tier", "CI")]
    public void A_still_of_the_course_shows_what_its_run_shows_today(string name) => AssertShows(name, TextOfStill(name));

    [Theory]
    [InlineData("generals", "<path class=\"bad\"", "<path class=\"plain\"")]
    [InlineData("generals", "<path class=\"bad\" d=\"M", "<path class=\"bad\" d=\"M0 999L")]
    [InlineData("generals", " tip\"", "\"")]
    [InlineData("cap", "class=\"box blue\"", "class=\"box good\"")]
    [InlineData("cap", "--pen: var(--bad)", "--pen: var(--good)")]
    public void A_still_with_another_arrow_or_colour_fails(string name, string right, string wrong) =>
        Assert.ThrowsAny<XunitException>(() => AssertShows(name, TextOfStill(name).Replace(right, wrong, StringComparison.Ordinal)));

    [Theory]
    [InlineData("generals", "v obeys retreat, although the loyal u ordered attack.")]
    [InlineData("chandy-lamport", "+ $20 recorded in channels = $300.")]
    [InlineData("cap", "the quorums do not meet. The read returned an older version")]
    [InlineData("two-phase-commit", "In doubt: n2, n3.")]
    [InlineData("raft", "n1 leads term 1, and n2 leads term 2.")]
    public void A_figure_tells_its_run_in_the_algorithms_terms(string name, string says) =>
        Assert.Contains(says, FiguresOf(name)[0]!.Text("says"), StringComparison.Ordinal);

    [Theory]
    [InlineData("goes from 0 to 1")]
    [InlineData("DIVIDED")]
    public void The_figure_of_King_shows_where_a_value_changes_and_which_king_divides(string words) =>
        Assert.Contains(words, $"{FiguresOf("king")[0]!["rows"]}", StringComparison.Ordinal);

    [Theory]
    [MemberData(nameof(WatchingTests.Scenarios), MemberType = typeof(WatchingTests))]
    [Trait("Tier", "Weekly")]
    public void No_figure_throws_under_faults(string name)
    {
        var page = Page.Watch(name, """{"seed": 5, "faults": "all", "users": "busy", "millis": 2000}""");
        for (var step = 0; step < 120 && page.Ending is null; step++)
        {
            Assert.DoesNotContain("The figure threw", $"{page.Do("step").Scenario["figures"]}", StringComparison.Ordinal);
        }
    }

    [Fact]
    public void The_diagram_and_the_figure_mark_the_lies_of_the_traitor()
    {
        var page = Page.Watch("king", """{"seed": 4}""")
            .Until(now => $"{now.Scenario["figures"]}".Contains("After the traitor king n1, they are divided", StringComparison.Ordinal));

        Assert.NotEmpty(JsonNode.Parse(page.Ask("draw").Text("text"))!["illustration"]!.List("lies"));
        Assert.Contains("LIE: ", $"{page.Scenario["figures"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void A_decision_that_a_crash_kept_from_the_disk_is_in_no_figure()
    {
        var outcomes = new HashSet<bool>();
        for (var seed = 1; seed <= 12; seed++)
        {
            var page = Page.Watch("commit", $$"""{"seed": {{seed}}, "users": "none"}""").Type("commit transfer a@n2 a@n3 1");
            page.Until(now => Commits(now.Scenario["figures"])).Type("node kill n1");
            var crashed = page.Play["saved"]!.DeepClone();
            var isShown = Commits(page.Scenario["figures"]);
            Assert.Equal(isShown, Commits(JsonNode.Parse(page.Ask("draw").Text("text"))!["illustration"]!.List("moments")[^1]));
            Assert.Equal(isShown, Commits(new Page().Do("open", ("saved", crashed)).Do("take-over").Scenario["figures"]));
            page.Type("node start n1").Until(now => $"{now.Scenario["figures"]}".Contains("Nobody is in doubt", StringComparison.Ordinal));
            Assert.Equal(isShown, Commits(page.Scenario["figures"]));
            outcomes.Add(isShown);
        }

        Assert.Contains(false, outcomes);

        static bool Commits(JsonNode? figures) => $"{figures}".Contains("committed", StringComparison.Ordinal);
    }

    [Fact]
    public void The_colour_of_each_step_is_what_a_search_from_there_finds()
    {
        var page = Page.Steer("first-come");
        var start = Valencies(page)[0]!.List("vertices").First(one => one!.Text("text").EndsWith("bivalent", StringComparison.Ordinal));
        page.Do("take", ("move", start!["move"]));
        var seen = new HashSet<string>();
        for (; page.Ending is null; page.Do("step"))
        {
            foreach (var next in Valencies(page)[0]!.List("vertices").Where(vertex => vertex!["move"] is not null))
            {
                var values =
                    page.Check(("values", true), ("moves", page.Moves.Texts("").Append(next!.Text("move")).ToJson())).List("values");
                var valency = values.Count == 2 ? "bivalent" : $"{values[0]}-valent";
                Assert.EndsWith($"\n{valency}", next!.Text("text"), StringComparison.Ordinal);
                seen.Add(valency);
            }
        }

        Assert.True(seen.Count > 1);
    }

    [Fact]
    public void A_valency_that_a_bound_leaves_open_is_not_stated_as_a_fact()
    {
        var page = Page.Steer("rotating-coordinator");
        var starts = Valencies(page)[0]!;
        var open = starts.List("vertices").First(one => one!.Text("ink").EndsWith("dashed", StringComparison.Ordinal))!;
        Assert.Contains("at least 6 of 8", starts.Text("says"), StringComparison.Ordinal);
        Assert.EndsWith("0-valent or bivalent", open.Text("text"), StringComparison.Ordinal);
        page.Do("take", ("move", open["move"]));
        Assert.StartsWith("Only the decision 0 was found", Valencies(page)[0]!.Text("says"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData("lock-flags", "p1 waits for p2, because flag[2] is up. p2 waits for p1, because flag[1] is up.")]
    [InlineData("lock-peterson", "p2 waits for p1, because flag[1] is up and turn = 1.")]
    [InlineData("lock-turn", "p2 waits for p1, because turn = 1.")]
    [InlineData("lock-ticket", "p2 waits for p1, because its ticket is 1 and serving = 0.")]
    [InlineData("lock-dijkstra", "p2 waits for p1, because k = 1 and b[1] = false.")]
    public void A_lock_shows_who_waits_for_whom_in_the_playground_and_in_a_diagram(string name, string says)
    {
        var page = Page.Steer(name);
        foreach (var process in "121212")
        {
            if (page.Offers.Find(move => move.StartsWith($"p {process}", StringComparison.Ordinal)) is { } move)
            {
                page.Do("take", ("move", move));
            }
        }

        Assert.EndsWith(says, page.Scenario.List("figures")[0]!.Text("says"), StringComparison.Ordinal);
        var drawn = JsonNode.Parse(page.Ask("draw").Text("text"))!["illustration"]!;
        Assert.True(JsonNode.DeepEquals(page.Scenario["figures"], drawn.List("moments")[^1]![1]));
    }

    [Fact]
    public void A_diagram_has_the_labels_the_traitor_his_lie_and_the_same_figure()
    {
        var page = new Page().Do("open", ("saved", Course["generals"]!["saved"]));
        var drawn = JsonNode.Parse(page.Ask("draw").Text("text"))!["illustration"]!;
        Assert.Equal(["w/general"], drawn.List("traitors").Texts(""));
        Assert.EndsWith(" v/general", Assert.Single(drawn.List("lies").Texts("")), StringComparison.Ordinal);
        Assert.Contains("retreat, quoting u", drawn.List("labels").Select(pair => $"{pair![1]}"));
        Assert.True(JsonNode.DeepEquals(page.Scenario["figures"], drawn.List("moments")[^1]![2]));
    }

    private static string TextOfStill(string name) => File.ReadAllText(Path.Combine(Folder, $"{name}.svg"));

    private static void AssertShows(string name, string svg)
    {
        var parts = XDocument.Parse(svg).Root!.Elements().ToLookup(element => element.Name.LocalName);
        var rules = ReportPage.Resource("figure/figure.css").Split('\n')
            .Where(rule => rule.StartsWith(".figure", StringComparison.Ordinal));
        Assert.Equal(ReportPage.Resource("base/colours.css") + string.Join('\n', rules), parts["style"].Single().Value);

        var figures = FiguresOf(name);
        var titles = Course[name]!.List("shows").Texts("shows");
        Assert.Equal(titles.Count, parts["svg"].Count());
        foreach (var (title, picture) in titles.Zip(parts["svg"]))
        {
            var figure = figures.Single(one => one!.Text("title") == title)!;
            Assert.Contains(figure.Text("says"), string.Concat(parts["text"].Select(line => line.Value)), StringComparison.Ordinal);
            new Still(picture).AssertShows(figure);
        }
    }

    private static JsonArray FiguresOf(string name)
    {
        var page = new Page().Do("open", ("saved", Course[name]!["saved"]));
        Assert.Null(page.Frame.TextOrNull("trouble"));
        return Course[name]!.Flag("valency") ? Valencies(page) : page.Scenario.List("figures");
    }

    private static JsonArray Valencies(Page page) =>
        page.Ask("valency", ("setup", page.Play["saved"]!["setup"]), ("moves", page.Moves)).List("figures");
}
