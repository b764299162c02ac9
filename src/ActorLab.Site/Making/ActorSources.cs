using System.Text.Json.Nodes;
using ActorLab.Applications;
using ActorLab.Controller;
using ActorLab.Playground;

namespace ActorLab.Site;

/// <summary>The Akka.NET programs that a reader can edit.</summary>
internal sealed class ActorSources(Inputs inputs, StaticSite site)
{
    private const string Examples = "docs/examples/Actors";

    /// <summary>A file that a build would pick up has this after its name.</summary>
    private const string Disguise = ".txt";

    /// <summary>Adds the examples to the site, and returns their names for its index.</summary>
    public JsonArray Add()
    {
        site.Add("bank.hocon", () => BankSources.Files[BankSources.Settings]);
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

    /// <summary>The page has the bank's HOCON under Settings, and not among its files.</summary>
    private IEnumerable<(string Path, string Text)> FilesOf(string example) => example == "bank"
        ? BankSources.Files.Where(file => file.Key != BankSources.Settings).Select(file => (file.Key, file.Value))
        : FilesIn($"{Examples}/{example}");

    private IEnumerable<(string Path, string Text)> FilesIn(string place)
    {
        var folder = inputs.InRepository(place);
        foreach (var file in Directory.GetFiles(folder, "*", SearchOption.AllDirectories).Order())
        {
            var path = Path.GetRelativePath(folder, file).Replace('\\', '/');
            var text = BankSources.WithVersions(Read(file));
            yield return (path.EndsWith(Disguise, StringComparison.Ordinal) ? path[..^Disguise.Length] : path, text);
        }
    }
}
