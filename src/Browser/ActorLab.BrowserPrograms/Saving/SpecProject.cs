using System.Security;
using ActorLab.Applications;
using ActorLab.Playground;
using ActorLab.Workbench;

namespace ActorLab.BrowserPrograms;

/// <summary>The files of a test project around a reader's program, in which <c>dotnet test</c> runs a saved spec.</summary>
internal static class SpecProject
{
    public const string Name = ProgramSpecText.Name;

    /// <summary>A program runs from a copy of its own folders, because the test project has other libraries and settings.</summary>
    private const string ListOfPrograms = """

          <Target Name="ListPrograms" AfterTargets="Build">
            <WriteLinesToFile File="$(OutDir)programs.txt" Overwrite="true"
                              Lines="@(BuiltProgram->'%(FullPath)|%(MSBuildSourceProjectFile)')" />
          </Target>
        """;

    /// <summary>
    /// The program is in <c>src</c>. For a simulation, its description moves to the test project, which has the lab's types. A spec that
    /// only starts the program needs none of the lab's packages.
    /// </summary>
    public static Dictionary<string, string> FilesOf(
        string spec, Dictionary<string, string> sources, LoadedProgram program, XunitVersion xunit, bool isSimulated)
    {
        var projects = ProgramLayout.Of(sources);
        var description = projects.Find(project => isSimulated && project.IsDescription);
        var files = new Dictionary<string, string> { [$"{Name}.cs"] = spec };
        foreach (var (path, text) in sources)
        {
            var folder = description?.Sources.Contains(path) == true ? "description" : "src";
            files[$"{folder}/{path}"] = ProjectFile.IsSource(path) ? ProgramSpecText.WithoutDirectives(text) : text;
        }

        var references = new List<string>();
        var compiled = Array.ConvertAll(program.Assemblies, LoadedProgram.NameOf);
        foreach (var project in projects.Where(project => !project.IsDescription && compiled.Contains(project.Name)))
        {
            var path = ProjectFile.IsSource(project.Path) ? $"src/{project.Name}.csproj" : $"src/{project.Path}";
            if (ProjectFile.IsSource(project.Path))
            {
                files[path] = ProjectOfLooseFiles(program);
            }

            var use = isSimulated ? "" : """ReferenceOutputAssembly="false" OutputItemType="BuiltProgram" """;
            references.Add($"""<ProjectReference Include="{SecurityElement.Escape(path)}" {use}/>""");
        }

        var packages = xunit.PackageReferences.Where(package => isSimulated || !package.Contains(xunit.Kit, StringComparison.Ordinal));
        if (!isSimulated)
        {
            packages = packages.Concat(AddSandbox(files, program));
        }

        files[$"{Name}.csproj"] =
            ProgramSpecText.Project(description?.Name ?? "Specs", [.. packages, .. references], isSimulated ? "" : ListOfPrograms);
        return files;
    }

    /// <summary>Adds the code that starts a program and keeps it from all that is real.</summary>
    /// <returns>The packages that this needs.</returns>
    private static IEnumerable<string> AddSandbox(Dictionary<string, string> files, LoadedProgram program)
    {
        var assembly = typeof(SpecProject).Assembly;
        foreach (var name in assembly.GetManifestResourceNames().Where(name => name.StartsWith("Sandbox/", StringComparison.Ordinal)))
        {
            using var reader = new StreamReader(assembly.GetManifestResourceStream(name)!);
            files[name] = reader.ReadToEnd();
        }

        (string Name, string Version)[] ofStores = [("Akka.Persistence.Sql", "1.5.73"), ("Microsoft.Data.Sqlite", "11.0.1")];
        var hasStores = program.Uses("Akka.Persistence") || program.Uses("Akka.Cluster.Sharding") || program.Uses("Akka.Cluster.Hosting");
        return (hasStores ? ofStores : []).Prepend((Name: "Mono.Cecil", Version: "0.11.6"))
            .Select(package => $"""<PackageReference Include="{package.Name}" Version="{package.Version}" />""");
    }

    /// <summary>Pasted files need not name their packages, so these are the ones that the compiled program refers to.</summary>
    private static string ProjectOfLooseFiles(LoadedProgram program)
    {
        var packages = program.OfLooseFiles!.GetReferencedAssemblies().Select(library => library.Name!.Split('.') switch
        {
            ["Akka" or "Serilog" or "Autofac" or "Bogus" or "FluentAssertions", ..] => (library.Name, library.Version!.ToString(3)),
            ["Microsoft", "Extensions", ..] when !program.IsWeb => ("Microsoft.Extensions.Hosting", Environment.Version.ToString(3)),
            ["ActorLab", "Agent"] => ("ActorLab", SavedSpec.PackageVersion),
            _ => default((string Name, string Version)?),
        });
        var references = packages.OfType<(string Name, string Version)>().Distinct().Order()
            .Select(package => $"""<PackageReference Include="{package.Name}" Version="{package.Version}" />""");
        return $"""
            <Project Sdk="{(program.IsWeb ? WebUsings.Sdk : "Microsoft.NET.Sdk")}">
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <OutputType>Exe</OutputType>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>enable</Nullable>
              </PropertyGroup>
              <ItemGroup>
                {string.Join("\n    ", references)}
                <None Update="**" CopyToOutputDirectory="PreserveNewest" />
              </ItemGroup>
            </Project>

            """;
    }
}
