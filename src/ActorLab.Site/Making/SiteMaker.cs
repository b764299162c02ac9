using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Controller;
using ActorLab.Exhibits;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>Makes the playground as static files, which refer to each other by relative paths only.</summary>
internal static class SiteMaker
{
    /// <summary>The editor styles its lines inline, and has its icons in its style sheet.</summary>
    private const string Policy = "default-src 'none'; base-uri 'none'; form-action 'none'; script-src 'self'; connect-src 'self'; "
        + "frame-src 'self'; worker-src 'self'; style-src 'self' 'unsafe-inline'; img-src 'self' data:; font-src data:";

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
        AddPage(site, path => File.ReadAllText(inputs.InRepository($"src/Browser/Web/{path}")));
        foreach (var (pattern, name) in EditorFiles)
        {
            var file = Directory.GetFiles(inputs.Editor, pattern, SearchOption.AllDirectories).Single();
            site.Add($"editor/{name}", () => File.ReadAllBytes(file));
        }

        Summaries.Add(inputs, site);
        var algorithms = new AlgorithmSet(() => ClassicList.All);
        var packs = new Packs(inputs, site, isPublished).Add();
        var gallery = new Gallery(inputs, site, algorithms, isPublished).Add();
        Openings.Add(inputs, site, gallery);
        var course = new Course(algorithms);
        gallery["lessons"] = LessonShelf.Add(inputs, site, course, gallery["holders"]!);
        gallery["paths"] = PathsOf(inputs, gallery.List("lessons"));
        gallery["featured"] = JsonNode.Parse(File.ReadAllText(inputs.InRepository("src/ActorLab.Site/Making/featured-puzzles.json")));
        site.Add("lessons/forms.json", () => LessonShelf.FormsOf(algorithms).ToJsonString());
        LessonShelf.AddPuzzles(site, algorithms, course, gallery.Object("featured"));
        new Readings(inputs.InRepository(".")).Add(site, gallery);
        ProtocolTable.Add(inputs, site);
        gallery["programs"] = new ActorSources(inputs, site).Add();
        gallery["packs"] = packs;
        gallery["akkaVersion"] = typeof(Akka.Actor.ActorSystem).Assembly.GetName().Version!.ToString(3);
        site.Add("gallery.pack", () => Openings.Packed(gallery.ToJsonString()));
        site.Add("figures.json", () => File.ReadAllBytes(inputs.InRepository("docs/figures/figures.json")));
        site.Add("akka-questions.json", () => File.ReadAllBytes(inputs.InRepository("src/ActorLab.Site/Making/akka-questions.json")));
        site.Add("THIRD-PARTY.txt", () => Licences(inputs));
        return site;
    }

    private static void AddPage(StaticSite site, Func<string, string> read)
    {
        var bundler = new WebBundler(read);
        site.Add("index.html", () => bundler.Page("ActorLab playground", "", Policy));
        site.Add("app.js", () => bundler.Script("play/main.js"));
        site.Add("app.css", () => bundler.Style("play/main.css"));
        site.Add("play/lesson-panes.css", () => bundler.Style("play/lesson-panes.css"));
        site.Add("icon.svg", () => read("base/icon.svg"));
        site.Add("diagram.html", () => DiagramHtml.Blank());
        site.Add("play/worker.js", () => bundler.Script("play/worker.js"));
        site.Add("embed.html", () => read("play/embed.html"));
        site.Add("embed.js", () => bundler.Script("play/embed.js"));
        site.Add("play/sandbox.html", () => read("play/sandbox.html"));
        foreach (var (path, chunk) in bundler.Chunks("play/main.js"))
        {
            site.Add(path, () => chunk);
        }
    }

    /// <summary>The course leaves out a lesson that cannot be read, and so does a path.</summary>
    private static JsonArray PathsOf(Inputs inputs, JsonArray lessons)
    {
        var paths = JsonNode.Parse(File.ReadAllText(inputs.InRepository("src/ActorLab.Site/Making/paths.json")))!.AsArray();
        foreach (var path in paths)
        {
            path!["lessons"] = path["lessons"].Texts("lessons").Intersect(lessons.Select(lesson => lesson!.Text("name"))).ToJson();
        }

        return paths;
    }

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
