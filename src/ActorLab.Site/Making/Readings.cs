using System.Text.Json.Nodes;
using System.Text.RegularExpressions;
using System.Xml.Linq;
using ActorLab.Controller;
using ActorLab.Playground;
using Markdig;
using Markdig.Extensions.AutoIdentifiers;
using Markdig.Syntax;
using Markdig.Syntax.Inlines;

namespace ActorLab.Site;

/// <summary>The course's chapters as trees of elements, which the page builds without parsing any markup.</summary>
internal sealed partial class Readings
{
    private const string CoursePage = "docs/course.md";

    private static readonly string[] Folders = ["docs/algorithms", "docs/akka"];

    private static readonly MarkdownPipeline Pipeline =
        new MarkdownPipelineBuilder().UsePipeTables().UseAutoIdentifiers(AutoIdentifierOptions.GitHub).Build();

    private readonly string _root;
    private readonly MatchCollection _rows;

    /// <summary>From the repository's root, like all paths here.</summary>
    private readonly List<string> _pages;

    /// <param name="root">The repository's folder.</param>
    public Readings(string root)
    {
        _root = root;
        _rows = CourseRow().Matches(TextOf(CoursePage));
        var chapters = Folders.Select(folder => Path.Combine(root, folder)).Where(Directory.Exists)
            .SelectMany(folder => Directory.GetFiles(folder, "*.md")).Select(FromRoot);
        var listed = _rows.Select(row => Resolve(CoursePage, row.Groups["link"].Value));
        _pages = [.. chapters.Union(listed).Union([CoursePage, "docs/reference/glossary.md"]).Order(StringComparer.Ordinal)];
    }

    /// <summary>Adds the pages and their pictures to the site, and their list and each lesson's chapter to its index.</summary>
    public void Add(StaticSite site, JsonObject gallery)
    {
        foreach (var page in _pages)
        {
            site.Add($"read/{NameOf(page)}.json", () => Convert(page, TextOf(page)).ToJsonString());
        }

        var pictures = _pages.SelectMany(page => Markdown.Parse(TextOf(page)).Descendants<LinkInline>()
            .Where(link => link.IsImage).Select(link => Resolve(page, link.Url!)));
        foreach (var picture in pictures.Distinct())
        {
            site.Add($"read/{picture}", () => File.ReadAllBytes(Path.Combine(_root, picture)));
        }

        gallery["readings"] = _pages.Select(NameOf).ToJson();
        gallery["course"] = _rows.SelectMany(row => row.Groups["lesson"].Captures.Select(lesson => new JsonObject
        {
            ["lesson"] = lesson.Value == "single-decree-paxos" ? "paxos" : lesson.Value, // its name in links and in readers' progress
            ["topic"] = row.Groups["topic"].Value,
            ["chapter"] = LinkOf(CoursePage, row.Groups["link"].Value).Text("href"),
        })).ToJson(row => row);
    }

    /// <summary>Comments are left out, and any other HTML in the text stays text.</summary>
    public JsonArray Convert(string page, string markdown)
    {
        var document = Markdown.Parse(markdown, Pipeline);
        foreach (var block in document.Descendants<HtmlBlock>().ToList())
        {
            var parent = block.Parent!;
            if (block.Type != HtmlBlockType.Comment)
            {
                var text = new ContainerInline().AppendChild(new LiteralInline(block.Lines.ToString()));
                parent.Insert(parent.IndexOf(block), new ParagraphBlock { Inline = text });
            }

            parent.Remove(block);
        }

        foreach (var html in document.Descendants<HtmlInline>().ToList())
        {
            html.ReplaceBy(new LiteralInline(html.Tag.StartsWith("<!--", StringComparison.Ordinal) ? "" : html.Tag));
        }

        var body = XElement.Parse($"<body>{document.ToHtml(Pipeline)}</body>", LoadOptions.PreserveWhitespace);
        return body.Elements().ToJson(element => PartOf(page, element));
    }

    private static string NameOf(string page) => (page.StartsWith("docs/akka/", StringComparison.Ordinal) ? "akka-" : "")
        + Path.GetFileNameWithoutExtension(page).ToLowerInvariant();

    private static JsonObject Element(string tag, JsonObject attributes, JsonArray children) =>
        new() { ["tag"] = tag, ["attributes"] = attributes, ["children"] = children };

    private JsonObject PartOf(string page, XElement element)
    {
        var children = element.Nodes().ToJson(node => node is XElement child ? PartOf(page, child) : (JsonNode)((XText)node).Value);
        return element.Name.LocalName switch
        {
            "a" => Element("a", LinkOf(page, Attribute("href")!), children),
            "img" => Element("img", PictureOf(Resolve(page, Attribute("src")!), Attribute("alt")), children),
            "ol" => Element("ol", new() { ["start"] = Attribute("start") }, children),
            "code" when Route().IsMatch(element.Value) && !element.Ancestors("a").Any() =>
                Element("a", new() { ["href"] = element.Value }, [Element("code", [], children)]),

            // The playground's header has the only heading of the first level.
            ['h', >= '1' and <= '5' and var level] => Element($"h{level - '0' + 1}", new() { ["data-anchor"] = Attribute("id") }, children),
            var tag => Element(tag, [], children),
        };

        string? Attribute(string name) => element.Attribute(name)?.Value;
    }

    private static JsonObject PictureOf(string file, string? description) => new()
    {
        ["src"] = $"read/{file}",
        ["alt"] = description,
        ["data-figure"] = file.StartsWith("docs/figures/", StringComparison.Ordinal) ? Path.GetFileNameWithoutExtension(file) : null,
    };

    /// <summary>What the playground lacks gets its address in the manual, as <c>site/pages.mjs</c> makes it.</summary>
    private JsonObject LinkOf(string page, string link)
    {
        if (link.Split(':') is ["http" or "https", _, ..])
        {
            return new() { ["href"] = link };
        }

        var file = Resolve(page, link);
        var anchor = link.Contains('#') ? link[link.IndexOf('#')..] : "";
        if (_pages.Contains(file))
        {
            return new() { ["href"] = $"#read/{NameOf(file)}{anchor.Replace('#', '/')}" };
        }

        var address = file.StartsWith("docs/", StringComparison.Ordinal) ? file["docs/".Length..] : $"repository/{file}";
        var manual = Path.GetExtension(file) switch
        {
            _ when Directory.Exists(Path.Combine(_root, file)) => $"{address}/index.html",
            ".md" => Path.ChangeExtension(address, "html"),
            ".png" or ".gif" or ".svg" or ".jpg" => address,
            _ => $"{address}.txt",
        };
        return new() { ["file"] = file, ["manual"] = manual.Replace("/.", "/", StringComparison.Ordinal) + anchor };
    }

    private string Resolve(string page, string link) =>
        link.StartsWith('#') ? page : FromRoot(Path.Combine(_root, page, "..", link.Split('#')[0]));

    private string FromRoot(string file) => Path.GetRelativePath(_root, file).Replace('\\', '/').TrimEnd('/');

    private string TextOf(string page) => File.ReadAllText(Path.Combine(_root, page));

    [GeneratedRegex(
        @"^\|[^\[|\n]*\[(?<topic>[^\]]+)\]\((?<link>[^)]+)\)(.*?`(lab learn |#lesson/)(?<lesson>[\w-]+)`)+", RegexOptions.Multiline)]
    private static partial Regex CourseRow();

    [GeneratedRegex(@"^#(akka|compare|puzzles|(akka|compare|puzzles?|lesson|steer|figure|exercise|read|code)/[a-z0-9][a-z0-9:/.-]*)\z")]
    private static partial Regex Route();
}
