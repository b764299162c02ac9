using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

[Trait("Tier", "CI")]
public sealed class CodeTests
{
    public static TheoryData<string> Algorithms() => [.. Page.Algorithms.All.Select(algorithm => algorithm.Name)];

    /// <summary>As if the file of each of its roles had been changed.</summary>
    [Theory]
    [MemberData(nameof(Algorithms))]
    [Trait("Tier", "Weekly")]
    public void Each_classic_compiles_from_the_sites_sources_and_takes_the_same_steps(string algorithm)
    {
        var files = SourcesOf($"{algorithm}.json");
        var entry = BuiltSite.Gallery().List("algorithms")
            .First(one => one!.Text("name") == algorithm)!;
        var family = Page.Algorithms.Family($"{entry["scenarios"]![0]}");
        var roles = family.With().Placements.Select(placement => $"/{placement.Role.RoleType.Name.Split('`')[0]}.cs").ToList();
        var changed = files.Select(file => file.Key).Where(path => roles.Exists(path.EndsWith)).DefaultIfEmpty(files.First().Key).ToList();
        var setup = Page.With("""{"faults": "all", "users": "busy", "millis": 1000}""", ("name", family.Name));
        var saved = Page.With("""{"branches": [["@1000000"]]}""", ("setup", setup));
        var expected = new Page().Do("open", ("saved", saved)).Ending;
        var sameDeclarations = Page.With("{}", [.. changed.Select(path => (path, files[path]))]);
        var otherDeclarations = Page.With("{}", [.. changed.Select(path => (path, (JsonNode?)""))]);
        Assert.Equal(expected, Running("classic", files, sameDeclarations).Do("open", ("saved", saved)).Ending);
        Assert.Equal(expected, Running("classic", files, otherDeclarations).Do("open", ("saved", saved)).Ending);
    }

    [Theory]
    [MemberData(nameof(Algorithms))]
    [Trait("Tier", "Weekly")]
    public void Every_file_runs_after_a_comment_is_added(string algorithm)
    {
        var files = SourcesOf($"{algorithm}.json");
        var name = Page.Algorithms.All.First(known => known.Name == algorithm).Families[0].Name;
        var page = new Page();

        Assert.All(files.Select(file => file.Key), path =>
        {
            var edited = Page.With(files.ToJsonString(), (path, $"{files[path]}// A comment.\n"));
            Running("classic", edited, Page.With("{}", (path, files[path])), page: page).Open(Page.With("{}", ("name", name))).Do("step");
        });
    }

    [Theory]
    [InlineData("General")]
    [InlineData("SignedOrders")]
    [InlineData("Council")]
    public void A_file_compiles_beside_extension_members(string name)
    {
        var path = $"ByzantineGenerals/{name}.cs";
        var files = SourcesOf("generals.json");
        var original = files.Text(path);
        files[path] = original + "// A comment.\n";

        var page = Running("classic", files, new JsonObject { [path] = original });

        Assert.True(page.Open(Page.With("""{"name": "signed-generals", "steered": true}""")).Check().Flag("holds"));
    }

    [Fact]
    public void Each_further_edit_of_a_role_is_what_the_checker_judges()
    {
        const string Role = "SingleDecreePaxos/Acceptor.cs";
        var files = SourcesOf("paxos.json");
        var original = files.Text(Role);
        var page = new Page();
        foreach (var isRight in new[] { true, false, true })
        {
            files[Role] = isRight ? original : original.Replace("turn.Tell(", "Invariant.Require(false, \"edited\"); turn.Tell(");
            Running("classic", files, new JsonObject { [Role] = original }, page: page);
            var answer = page.Open(Page.With("""{"name": "paxos", "steered": true, "values": {"proposers": 1}}""")).Check();
            Assert.Equal(isRight, answer.Flag("holds"));
        }
    }

    /// <summary>The compiler copies constants and defaults into the code that uses them.</summary>
    [Theory]
    [InlineData("=> 3", "=> 4", 2)]
    [InlineData("Limit = 1", "Limit = 4", 1)]
    [InlineData("by = 2", "by = 4", 1)]
    public void Only_a_change_to_a_body_spares_the_files_that_use_it(string before, string after, int assemblies)
    {
        const string Original = "namespace ActorLab.Core;\nclass Link { const int Limit = 1; int Of(int by = 2) => 3; }";
        var files = new JsonObject { ["a.cs"] = Original.Replace(before, after), ["b.cs"] = "class User { ActorLab.Core.Link One; }" };
        var answer = new Page().Ask("compile", ("kind", "classic"), ("files", files), ("originals", Page.With("{}", ("a.cs", Original))));
        Assert.Equal(assemblies, Compiled.Parse(answer.Text("assembly")).Assemblies.Length);
    }

    [Fact]
    public void The_template_runs_and_an_edit_changes_its_verdict()
    {
        var files = SourcesOf("own.json");
        var setup = Page.With("""{"name": "mylock", "steered": true}""");
        Assert.True(Running("own", files).Open(setup).Check().Flag("holds"));
        files["mylock.cs"] = files.Text("mylock.cs").Replace("(message is Release || state.Queue.IsEmpty)", "true")
            .Replace("[var next, ..]", "[.., var next]");
        Assert.StartsWith(
            "Mutual Exclusion can break", Running("own", files).Open(setup).Check().Text("sentence"), StringComparison.Ordinal);
    }

    [Theory]
    [InlineData(true)]
    [InlineData(false)]
    public void The_lines_of_the_last_turn_are_marked(bool isSteered)
    {
        var files = SourcesOf("own.json");
        var source = files.Text("mylock.cs").Split('\n');
        var page = Running("own", files).Open(Page.With("""{"name": "mylock"}""", ("steered", isSteered))).Do("step");
        Assert.All(
            page.Play.List("lines"), line => Assert.Contains("Serve(", source[line!.Count("number")!.Value - 1], StringComparison.Ordinal));
        Assert.NotEmpty(page.Play.List("lines"));
    }

    [Theory]
    [InlineData("run.NameOf(server.Node)", "The first in the queue")]
    [InlineData("run.Turns[-1].Where.Role", "The figure threw ArgumentOutOfRangeException")]
    public void The_manuals_figure_is_drawn_and_one_that_throws_costs_no_verdict(string heading, string says)
    {
        var example = File.ReadAllText(Path.Combine(Repository.Root, "docs", "write", "figures.md")).Split("```")[1]["csharp".Length..];
        var files = SourcesOf("own.json");
        files["mylock.cs"] = files.Text("mylock.cs").Replace("using ActorLab.Lab;", "using ActorLab.Lab; using ActorLab.Core.Figures;")
            .Replace("Placements =", $"{example.Replace("run.NameOf(server.Node)", heading)} Placements =");
        var page = Running("own", files).Open(Page.With("""{"name": "mylock"}""")).Do("step").Do("step");
        Assert.StartsWith(says, page.Scenario.List("figures")[0]!.Text("says"), StringComparison.Ordinal);
        Assert.Equal(["Mutual Exclusion"], page.Verdicts("holds"));
    }

    [Fact]
    public void A_mistake_has_its_place()
    {
        var answer = new Page().Ask("compile", ("kind", "own"), ("files", new JsonObject { ["a.cs"] = "\nreturn missing;" }));
        var mistake = Assert.Single(answer.List("mistakes"))!;
        Assert.Equal(("a.cs", 2, 8), (mistake.Text("file"), mistake.Count("line"), mistake.Count("column")));
        Assert.Null(answer["assembly"]);
    }

    [Fact]
    public void A_role_that_throws_is_a_broken_verdict()
    {
        var files = SourcesOf("own.json");
        files["mylock.cs"] = files.Text("mylock.cs").Replace("return new(queue);", "throw new Exception(\"oops\");");
        var page = Running("own", files).Open(Page.With("""{"name": "mylock"}""")).Until(now => now.Broken.Count > 0);
        Assert.Contains("Server.Receive threw Exception: oops", $"{page.Scenario["verdicts"]}", StringComparison.Ordinal);
    }

    [Fact]
    public void An_exercises_skeleton_fails_and_its_solution_holds()
    {
        var files = new JsonObject { ["Solution.cs"] = SourcesOf("mutex.exercise.json").Text("Solution.cs") };
        Assert.False(Running("exercise", files, task: "mutex").Ask("grade", ("part", 0))["holds"]!.GetValue<bool>());
        files["Solution.cs"] = File.ReadAllText(Path.Combine(Repository.Root, "tests", "fixtures", "solutions", "mutex.cs"));
        Assert.True(Running("exercise", files, task: "mutex").Ask("grade", ("part", 0)).Flag("holds"));
    }

    internal static JsonObject SourcesOf(string file) => BuiltSite.Json($"sources/{file}").AsObject();

    internal static Page Running(string kind, JsonObject files, JsonObject? originals = null, string? task = null, Page? page = null)
    {
        page ??= new Page();
        var compiled = page.Ask("compile", ("kind", kind), ("files", files), ("originals", originals));
        Assert.True(compiled["assembly"] is not null, $"{originals?.Count} changed: {compiled}");
        page.Use(Page.With("{}", ("kind", kind), ("assembly", compiled["assembly"]), ("task", task)).ToJsonString());
        return page;
    }
}
