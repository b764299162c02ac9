using System.Text.Json.Nodes;
using System.Xml.Linq;

namespace ActorLab.Playground;

/// <summary>The Akka.NET applications that a reader can edit, and the project in which one is downloaded.</summary>
internal static class ActorSources
{
    private const string Examples = "docs/examples/Actors";

    /// <summary>A reader's messages use Akka's default serializer, so that a new type or field needs no further code.</summary>
    private static readonly string[] NotEditable = ["BankSerializer.cs", "BankSettings.cs"];

    /// <summary>Adds their files to the site, and returns their names for its index.</summary>
    public static JsonArray Add(Inputs inputs, StaticSite site)
    {
        var applications = JsonNode.Parse(File.ReadAllText(inputs.InRepository($"{Examples}/applications.json")))!.AsArray();
        site.Add("akka-applications.json", () => applications.ToJsonString());
        site.Add("akka-project.json", () => ProjectOf(inputs).ToJsonString());
        foreach (var application in applications)
        {
            site.Add($"sources/{application!.Text("name")}.actors.json", () => SourcesOf(inputs, application!).ToJsonString());
        }

        return applications.ToJson(application => new JsonObject { ["name"] = application!.Text("name") });
    }

    /// <summary>A puzzle's folder has only the files in which it differs from the application that it is based on.</summary>
    private static JsonObject SourcesOf(Inputs inputs, JsonNode application)
    {
        var sources = new JsonObject();
        foreach (var name in new[] { application.Text("name"), application.TextOrNull("basedOn") }.OfType<string>())
        {
            var folder = inputs.InRepository(name == "bank" ? "src/Applications/ActorLab.Bank" : $"{Examples}/{name}");
            foreach (var file in Directory.GetFiles(folder, "*.cs").Order().Where(file => !NotEditable.Contains(Path.GetFileName(file))))
            {
                sources.TryAdd(Path.GetFileName(file), File.ReadAllText(file).ReplaceLineEndings("\n"));
            }
        }

        return sources;
    }

    /// <summary>The files end in <c>.txt</c> to keep builds away from them. Each package gets the version that the lab uses.</summary>
    private static JsonObject ProjectOf(Inputs inputs)
    {
        var packages = XDocument.Load(inputs.InRepository("Directory.Packages.props")).Descendants("PackageVersion").ToList();
        var folder = inputs.InRepository("src/ActorLab.Site/Making/Download");
        var project = new JsonObject();
        foreach (var file in Directory.GetFiles(folder, "*.txt", SearchOption.AllDirectories).Order())
        {
            var text = File.ReadAllText(file).ReplaceLineEndings("\n");
            foreach (var package in packages)
            {
                var reference = $"<PackageReference {package.Attribute("Include")}";
                text = text.Replace(reference, $"{reference} {package.Attribute("Version")}", StringComparison.Ordinal);
            }

            project[Path.ChangeExtension(Path.GetRelativePath(folder, file), null).Replace('\\', '/')] = text;
        }

        return project;
    }
}
