using System.Text.RegularExpressions;
using System.Xml.Linq;

namespace ActorLab.Playground;

/// <summary>Makes the playground as static files, which refer to each other by relative paths only.</summary>
internal static partial class SiteMaker
{
    private static readonly (string Pattern, string Name)[] EditorFiles =
    [
        ("editor.api-*.js", "editor.js"), ("csharp-*.js", "csharp.js"), ("editor.worker-*.js", "worker.js"),
        ("editor.main.css", "editor.css"),
    ];

    /// <param name="inputs">What the build has found.</param>
    /// <param name="isPublished">Whether to trim the engine and solve all puzzles, which takes a minute or two.</param>
    public static StaticSite Make(Inputs inputs, bool isPublished)
    {
        var site = new StaticSite();
        foreach (var file in Directory.GetFiles(inputs.InRepository("src/Web/play")))
        {
            var name = Path.GetFileName(file);
            site.Add(name == "index.html" ? name : $"play/{name}", () => ForBrowser(file));
        }

        foreach (var file in Directory.GetFiles(inputs.InRepository("src/Web/live")).Where(file => !file.EndsWith(".html")))
        {
            site.Add($"live/{Path.GetFileName(file)}", () => ForBrowser(file));
        }

        site.Add("live/colours.css", () => ReportPage.Colours);
        site.Add("live/diagram.html", () => DiagramHtml.Framed());
        foreach (var (pattern, name) in EditorFiles)
        {
            var file = Directory.GetFiles(inputs.Editor, pattern, SearchOption.AllDirectories).Single();
            site.Add($"editor/{name}", () => File.ReadAllBytes(file));
        }

        var algorithms = new AlgorithmSet(() => ClassicList.All);
        var packs = new Packs(inputs, site, isPublished).Add();
        var gallery = new Gallery(inputs, site, algorithms, isPublished).Add();
        Openings.Add(inputs, site, gallery);
        gallery["lessons"] = LessonShelf.Add(inputs, site, new Course(algorithms), gallery["holders"]!);
        gallery["packs"] = packs;
        site.Add("gallery.json", () => gallery.ToJsonString()); // A cached page of an earlier release asks for this one.
        site.Add("gallery.pack", () => Openings.Packed(gallery.ToJsonString()));
        site.Add("figures.json", () => File.ReadAllBytes(inputs.InRepository("docs/figures/figures.json")));
        site.Add("THIRD-PARTY.txt", () => Licences(inputs));
        return site;
    }

    /// <summary>A script's comment lines and indentation would add to the first download. So no string may span lines.</summary>
    private static string ForBrowser(string file) => Path.GetExtension(file) == ".js"
        ? IndentsAndCommentLines().Replace(JsDocLines().Replace(File.ReadAllText(file), ""), "")
        : File.ReadAllText(file);

    [GeneratedRegex(@"^ *(//.*\n)?", RegexOptions.Multiline)]
    private static partial Regex IndentsAndCommentLines();

    [GeneratedRegex(@"^ */\*\*((?!\*/).)*\*/\r?\n", RegexOptions.Multiline | RegexOptions.Singleline)]
    private static partial Regex JsDocLines();

    /// <summary>The copyright and licence of each package that the site has files of, and then the texts of those licences.</summary>
    private static string Licences(Inputs inputs)
    {
        var packages = Packs.Libraries.Select(name => PackageOf(inputs.PathOf(name))).Distinct().Append(inputs.Runtime).ToList();
        var notices = packages.Select(NoticeOf).Append("Monaco Editor: Copyright (c) Microsoft Corporation. (MIT)");
        string[] licences = ["MIT", "Apache-2.0"];
        var texts = licences.Select(name => inputs.InRepository($"src/Packages/Licences/{name}.txt"))
            .Concat(packages.SelectMany(Directory.GetFiles).Where(IsLegal)).Select(File.ReadAllText).Distinct();
        var heading = $"The playground contains these libraries, each under its own licence.\n\n{string.Join('\n', notices)}\n";
        return string.Join($"\n{new string('=', 80)}\n", texts.Prepend(heading));
    }

    private static bool IsLegal(string file) => Path.GetFileName(file).ToLowerInvariant() is var name
        && (name.StartsWith("licen", StringComparison.Ordinal) || name.Contains("notice", StringComparison.Ordinal))
        && Path.GetExtension(name) is "" or ".txt" or ".md";

    private static string PackageOf(string file)
    {
        var folder = Path.GetDirectoryName(file)!;
        return Directory.GetFiles(folder, "*.nuspec").Length > 0 ? folder : PackageOf(folder);
    }

    private static string NoticeOf(string package)
    {
        var fields =
            XDocument.Load(Directory.GetFiles(package, "*.nuspec")[0]).Descendants().ToLookup(one => one.Name.LocalName, one => one.Value);
        return $"{fields["id"].First()} {fields["version"].First()}: {fields["copyright"].Concat(fields["authors"]).First()} "
            + $"({fields["license"].FirstOrDefault()})";
    }
}
