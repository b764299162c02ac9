using System.Text.RegularExpressions;

namespace ActorLab.Specs.Pages;

/// <summary>Every link between the repository's files leads somewhere, and the index leads to every page.</summary>
public sealed partial class LinkTests
{
    private static readonly string Root = PageSpecs.Root;

    [Fact]
    public void Every_link_leads_to_a_file_and_a_heading_that_exist()
    {
        var links = Files("*.md").Append(Path.Combine(Root, "README.md")).SelectMany(LinksOf).ToList();

        Assert.NotEmpty(links);
        Assert.Empty(links.Where(link => !Leads(link)).Select(link => $"{link.From}: {link.To}#{link.Anchor}"));
    }

    [Fact]
    public void Every_page_that_the_code_names_exists()
    {
        var named = Files("*.cs").SelectMany(file => PageName.Matches(File.ReadAllText(file))).Select(match => match.Value).ToList();

        Assert.NotEmpty(named);
        Assert.DoesNotContain(named, name => !File.Exists(Path.Combine(Root, name)));
    }

    [Fact]
    public void The_index_lists_every_page()
    {
        var index = Path.GetFullPath("docs/index.md", Root);

        Assert.Equal([index], PageSpecs.Manual.Select(name => Path.GetFullPath(name, Root)).Except(LinksOf(index).Select(link => link.To)));
    }

    private static IEnumerable<string> Files(string pattern) => ((string[])["docs", "src", "tests"])
        .SelectMany(folder => Directory.EnumerateFiles(Path.Combine(Root, folder), pattern, SearchOption.AllDirectories))
        .Where(file => !Path.GetRelativePath(Root, file).Split(Path.DirectorySeparatorChar).Any(part => part is "bin" or "obj"));

    private static IEnumerable<PageLink> LinksOf(string page) => Link.Matches(Code.Replace(File.ReadAllText(page), ""))
        .Select(match => new PageLink(
            page,
            match.Groups["file"].Value is { Length: > 0 } file ? Path.GetFullPath(file, Path.GetDirectoryName(page)!) : page,
            match.Groups["anchor"].Value));

    private static bool Leads(PageLink link) => Path.Exists(link.To) && (link.Anchor == "" || AnchorsOf(link.To).Contains(link.Anchor));

    /// <summary>As GitHub makes them of headings.</summary>
    private static IEnumerable<string> AnchorsOf(string page) => File.ReadLines(page).Where(line => line.StartsWith('#'))
        .Select(line => string.Concat(line.TrimStart('#').Trim().Where(letter => char.IsLetterOrDigit(letter) || letter is ' ' or '-')))
        .Select(words => words.ToLowerInvariant().Replace(' ', '-'));

    [GeneratedRegex(@"\]\((?<file>[^)#:\s]*)(#(?<anchor>[^)\s]*))?\)")]
    private static partial Regex Link { get; }

    [GeneratedRegex(@"```.*?```|`[^`\n]*`", RegexOptions.Singleline)]
    private static partial Regex Code { get; }

    [GeneratedRegex(@"docs/[a-z0-9/-]+\.md")]
    private static partial Regex PageName { get; }

    private sealed record PageLink(string From, string To, string Anchor);
}
