using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Site;
using ActorLab.Tests.Architecture;

namespace ActorLab.Tests.Playground;

/// <summary>The chapters, as the playground shows them.</summary>
public sealed class ReadingTests
{
    private readonly JsonNode _gallery = BuiltSite.Gallery();

    [Fact]
    public void Every_lesson_has_a_chapter() => Assert.Empty(
        _gallery.List("lessons").Select(lesson => lesson!.Text("name")).Except(_gallery.List("course").Select(row => row!.Text("lesson"))));

    [Fact]
    public void Every_link_and_picture_of_a_chapter_exists()
    {
        var pages = _gallery["readings"].Texts("").ToDictionary(name => name, name => BuiltSite.Json($"read/{name}.json"));
        HashSet<string> known =
        [
            .. pages.Keys.Select(name => $"#read/{name}"),
            .. pages.SelectMany(page => Values(page.Value, "data-anchor").Select(anchor => $"#read/{page.Key}/{anchor}")),
            .. _gallery.List("lessons").Select(lesson => $"#lesson/{lesson!["name"]}"),
            .. Page.Algorithms.Mutants.Select(mutant => $"#puzzle/{mutant.Family.Name}"),
        ];
        var links = All("href").Where(link => link.Split('/')[0] is "#read" or "#lesson" or "#puzzle").ToList();

        Assert.NotEmpty(links);
        Assert.Empty(links.Except(known));
        Assert.Empty(All("data-figure").Except(BuiltSite.Json("figures.json").AsObject().Select(figure => figure.Key)));
        Assert.All(All("src"), picture => Assert.NotEmpty(BuiltSite.Read(picture)));

        IEnumerable<string> All(string attribute) => pages.Values.SelectMany(page => Values(page, attribute));
    }

    [Theory]
    [InlineData("[a](flp.md#the-triangle)", "href", "#read/flp/the-triangle")]
    [InlineData("[a](#limits)", "href", "#read/raft/limits")]
    [InlineData("`#lesson/cap` and `#if`", "href", "#lesson/cap")]
    [InlineData("[a](https://example.org/a.md) [b](javascript:go)", "href", "https://example.org/a.md")]
    [InlineData("[a](../learn/mutants.md#b)", "manual", "learn/mutants.html#b")]
    [InlineData("[a](../../src/Browser/Web)", "manual", "repository/src/Browser/Web/index.html")]
    [InlineData("[a](../../global.json)", "manual", "repository/global.json.txt")]
    [InlineData("## Dijkstra's `second` condition?", "data-anchor", "dijkstras-second-condition")]
    public void Links_and_headings_get_the_addresses_of_the_site(string markdown, string attribute, string value) =>
        Assert.Equal([value], Values(Convert(markdown), attribute));

    [Fact]
    public void Comments_are_left_out_and_other_markup_stays_text()
    {
        var parts = Convert("<!-- typed -->\n\n<script>go()</script>\n\nA Seq<T> & more");
        Assert.Equal(["<script>go()</script>", "A Seq<T> & more"], parts.SelectMany(part => part!["children"].Texts("")));
    }

    private static JsonArray Convert(string markdown) => new Readings(Repository.Root).Convert("docs/algorithms/raft.md", markdown);

    private static IEnumerable<string> Values(JsonNode parts, string attribute) => parts.AsArray().OfType<JsonObject>()
        .SelectMany(part => Values(part["children"]!, attribute).Prepend(part["attributes"]!.TextOrNull(attribute))).OfType<string>();
}
