namespace ActorLab.Workbench;

/// <summary>A played run as the source of a multi-node spec.</summary>
/// <param name="Name">That of its class.</param>
/// <param name="Text">Its source file.</param>
/// <param name="LeftOut">The steps that it cannot express. Its first comment lists them too.</param>
/// <param name="Xunit">What it is written for.</param>
public sealed record SavedSpec(string Name, string Text, List<string> LeftOut, XunitVersion Xunit)
{
    /// <summary>Among the sources, the project of an edited copy of one of the lab's algorithms.</summary>
    public const string EditedProject = "ActorLab.Edited.csproj";

    public static string PackageVersion => typeof(SavedSpec).Assembly.GetName().Version!.ToString(3);

    /// <summary>Puts a spec's file together.</summary>
    /// <param name="name">The name of its class.</param>
    /// <param name="script">Its steps.</param>
    /// <param name="broken">The properties that the played run broke.</param>
    /// <param name="namespaces">Those that it imports beside the test kit's.</param>
    /// <param name="declarations">All that follows the imports.</param>
    /// <param name="xunit">What it is written for.</param>
    public static SavedSpec Of(
        string name, SpecScript script, IEnumerable<string> broken, IEnumerable<string> namespaces, string declarations, XunitVersion xunit)
    {
        List<string> lines = [$"// Saved from a run in ActorLab. It needs the package {xunit.Kit} and xunit {xunit.Number}."];
        if (string.Join(", ", broken) is not "" and var names)
        {
            lines.Add($"// That run broke: {Literals.Printable(names)}.");
            lines.Add("// Real nodes choose their own order of messages, so see this spec fail before you fix the code.");
        }

        lines.AddRange(script.LeftOut.Select(what => $"// Left out: {what}."));
        var imports = namespaces.Union(["ActorLab.Testing", .. xunit.Namespaces]).Order(StringComparer.Ordinal);
        lines.AddRange([.. imports.Select(import => $"using {import};"), "using static ActorLab.Testing.Names;", "", declarations, ""]);
        return new SavedSpec(name, string.Join('\n', lines), script.LeftOut, xunit);
    }

    /// <summary>The files, by path, of a project in which <c>dotnet test</c> runs the spec.</summary>
    /// <param name="sources">The code under test, unless the packages have it.</param>
    /// <param name="library">The path of an assembly that has that code; null for none.</param>
    public Dictionary<string, string> ToProject(IReadOnlyDictionary<string, string> sources, string? library = null)
    {
        var files = sources.ToDictionary(source => $"src/{source.Key}", source => source.Value);
        var reference = library is null ? "" : $"\n    <Reference Include=\"{System.Security.SecurityElement.Escape(library)}\" />";
        if (sources.ContainsKey(EditedProject))
        {
            reference += $"\n    <Compile Remove=\"src/**\" />\n    <ProjectReference Include=\"src/{EditedProject}\" />";
        }

        files[$"{Name}.cs"] = Text;
        files[$"{Name}.csproj"] = $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <OutputType>Exe</OutputType>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>annotations</Nullable>
                <ManagePackageVersionsCentrally>false</ManagePackageVersionsCentrally>
                <!-- xunit 3 generates code in this namespace, which must not have the name of the spec's class. -->
                <RootNamespace>Specs</RootNamespace>
                <!-- A program of your own brings a second entry point. -->
                <NoWarn>CS7022</NoWarn>
              </PropertyGroup>
              <ItemGroup>
                {string.Join("\n    ", Xunit.PackageReferences)}{reference}
              </ItemGroup>
            </Project>

            """;
        return files;
    }
}
