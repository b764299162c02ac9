using System.Text.Json.Nodes;
using System.Xml.Linq;
using ActorLab.Controller;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>The Akka.NET programs that a reader can edit.</summary>
internal sealed class ActorSources(Inputs inputs, StaticSite site)
{
    private const string Examples = "docs/examples/Actors";
    private const string Bank = "src/Applications/ActorLab.Bank";

    /// <summary>A file that a build would pick up has this after its name.</summary>
    private const string Disguise = ".txt";

    /// <summary>A reader's messages use Akka's default serializer, so that a new type or field needs no further code.</summary>
    private static readonly string[] NotEditable = ["BankSerializer.cs", "BankSettings.cs"];

    /// <summary>Adds the examples to the site, and returns their names for its index.</summary>
    public JsonArray Add()
    {
        site.Add("akka-bank.json", () => ToJson(BankSources()));
        var applications = JsonNode.Parse(Read(inputs.InRepository($"{Examples}/applications.json")))!.AsArray();
        site.Add("akka-programs.json", () => applications.ToJsonString());
        foreach (var application in applications)
        {
            // A puzzle's folder has only the files in which it differs from the application that it is based on.
            var name = application!.Text("name");
            var files = new[] { name, application!.TextOrNull("basedOn") }.OfType<string>().SelectMany(FilesOf);
            site.Add($"sources/{name}.program.json", () => ToJson(InReadingOrder(files.DistinctBy(file => file.Path))));
        }

        return applications.ToJson(application => new JsonObject { ["name"] = application!.Text("name") });
    }

    private static string Read(string file) => File.ReadAllText(file).ReplaceLineEndings("\n");

    private static string ToJson(IEnumerable<(string Path, string Text)> files) =>
        new JsonObject(files.Select(file => KeyValuePair.Create(file.Path, (JsonNode?)file.Text))).ToJsonString();

    /// <summary>The page opens the first file. The order is the same for a puzzle, so it does not give the mistake away.</summary>
    private static IEnumerable<(string Path, string Text)> InReadingOrder(IEnumerable<(string Path, string Text)> files) => files
        .OrderBy(file => file.Path switch { "App/Program.cs" => 1, "App/App.csproj" => 2, "AppTest.cs" => 3, _ => 0 })
        .ThenBy(file => file.Path, StringComparer.Ordinal);

    private IEnumerable<(string Path, string Text)> FilesOf(string example)
    {
        var files = FilesIn($"{Examples}/{example}");
        var ofBank = BankSources().Where(file => file.Path != "Branch.cs").Select(file => ($"App/{file.Path}", file.Text));
        return example == "bank" ? files.Concat(ofBank) : files;
    }

    private IEnumerable<(string Path, string Text)> BankSources() => Directory.GetFiles(inputs.InRepository(Bank), "*.cs").Order()
        .Select(file => (Path: Path.GetFileName(file), Text: Read(file))).Where(file => !NotEditable.Contains(file.Path));

    private IEnumerable<(string Path, string Text)> FilesIn(string place)
    {
        var folder = inputs.InRepository(place);
        foreach (var file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Order())
        {
            var path = Path.GetRelativePath(folder, file).Replace('\\', '/');
            yield return (path.EndsWith(Disguise, StringComparison.Ordinal) ? path[..^Disguise.Length] : path, WithVersions(Read(file)));
        }
    }

    /// <summary>Each package that has no version gets the one that the lab uses.</summary>
    private string WithVersions(string text)
    {
        foreach (var package in XDocument.Load(inputs.InRepository("Directory.Packages.props")).Descendants("PackageVersion"))
        {
            var name = package.Attribute("Include")?.Value;
            var version = package.Attribute("Version")?.Value;
            text = text.Replace($"Include=\"{name}\" />", $"Include=\"{name}\" Version=\"{version}\" />", StringComparison.Ordinal)
                .Replace($"#:package {name}\n", $"#:package {name}@{version}\n", StringComparison.Ordinal);
        }

        return text;
    }
}
