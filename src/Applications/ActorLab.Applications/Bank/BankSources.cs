using System.Xml.Linq;

namespace ActorLab.Applications;

/// <summary>The bank as a reader gets it: a project in <c>App</c>, and its description beside that.</summary>
public static class BankSources
{
    public const string Description = "AppTest.cs";
    public const string Project = "App/App.csproj";
    public const string Settings = "App/bank.hocon";

    private const string Folder = "bank/";

    /// <summary>By path.</summary>
    public static Dictionary<string, string> Files => typeof(BankSources).Assembly.GetManifestResourceNames()
        .Where(name => name.StartsWith(Folder, StringComparison.Ordinal)).Order(StringComparer.Ordinal)
        .Select(name => name[Folder.Length..] switch
        {
            "BankApp.cs" => (Description, $"#:project {Project}\n{Read(name)}"),
            "App.csproj" => (Project, WithVersions(Read(name))),
            var file => ($"App/{file}", Read(name)),
        })
        .ToDictionary();

    /// <summary>Gives each package that a project or a source names without a version the one that the lab uses.</summary>
    public static string WithVersions(string text)
    {
        foreach (var package in XDocument.Parse(Read("Directory.Packages.props")).Descendants("PackageVersion"))
        {
            var name = package.Attribute("Include")?.Value;
            var version = package.Attribute("Version")?.Value;
            text = text.Replace($"Include=\"{name}\" />", $"Include=\"{name}\" Version=\"{version}\" />", StringComparison.Ordinal)
                .Replace($"#:package {name}\n", $"#:package {name}@{version}\n", StringComparison.Ordinal);
        }

        return text;
    }

    private static string Read(string resource)
    {
        using var reader = new StreamReader(typeof(BankSources).Assembly.GetManifestResourceStream(resource)!);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }
}
