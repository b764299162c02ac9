namespace ActorLab.Playground;

/// <summary>A reader's code as the project of a saved spec compiles it, beside the lab's packages.</summary>
internal static class SpecSources
{
    public const string Edited = ".Edited";
    public const string EditedAlgorithms = "EditedCode.Algorithms";
    public const string OwnAlgorithms = "Lab.Algorithms";

    /// <summary>
    /// The changed files and their users move into an inner namespace, where they hide the packaged types. They are a library of their
    /// own, because they use the lab's internal types, which the spec does not.
    /// </summary>
    public static Dictionary<string, string> OfClassic(Dictionary<string, string> files, List<string> changed, Type holder)
    {
        var into = holder.Namespace + Edited;
        var moved = new Dependents().Of(files, changed);
        var types = moved.SelectMany(path => Dependents.TypesOf(files[path])).ToHashSet();
        var qualifier = $" {into.Split('.')[^2]}."; // as in Raft.Snapshot, where a member hides the type
        var sources = moved.ToDictionary(path => path, path => WithLines(files[path], line => line.TrimEnd().TrimEnd(';').Split(' ') switch
        {
            ["namespace", var own] when own + Edited == into => $"namespace {into};",
            ["namespace", var other] => $"using {other};\n\nnamespace {into};",
            ["using", "Timer", "=", _] => "", // It is global here.
            ["using", .., var name] words when words.Length > 2 && name.Split('.') is ["ActorLab", _, _, var type, ..] parts
                && types.Contains(type) => line.Replace(string.Join('.', parts[..3]), into, StringComparison.Ordinal),
            _ when line.Contains(qualifier, StringComparison.Ordinal) =>
                types.Aggregate(line, (text, type) => text.Replace($"{qualifier}{type}.", $" {into}.{type}.", StringComparison.Ordinal)),
            _ => line,
        }));
        sources["GlobalUsings.cs"] = """
            global using ActorLab.Algorithms.Signatures;
            global using Timer = ActorLab.Core.Timer;

            """;
        sources["EditedCode.cs"] = $$"""
            namespace {{into}};

            public static class EditedCode
            {
                public static ActorLab.Core.Algorithm[] Algorithms => [{{holder.Name}}.{{Holders.PropertyOf(holder)!.Name}}];
            }

            """;
        sources[SavedSpec.EditedProject] = $"""
            <Project Sdk="Microsoft.NET.Sdk">
              <!-- Your copy of the lab's code. Under this file's name, it sees the same internal types as the original. -->
              <PropertyGroup>
                <TargetFramework>net11.0</TargetFramework>
                <ImplicitUsings>enable</ImplicitUsings>
                <Nullable>annotations</Nullable>
                <ManagePackageVersionsCentrally>false</ManagePackageVersionsCentrally>
              </PropertyGroup>
              <ItemGroup>
                <PackageReference Include="ActorLab" Version="{SavedSpec.PackageVersion}" />
              </ItemGroup>
            </Project>

            """;
        return sources;
    }

    /// <summary>A project takes no directives of a single-file program, so those become comments.</summary>
    public static Dictionary<string, string> OfProgram(Dictionary<string, string> files, XunitVersion xunit)
    {
        var sources = files.ToDictionary(
            file => file.Key, file => WithLines(file.Value, line => line is ['#', ':' or '!', ..] ? $"// {line}" : line));

        // The program's entry point wins over the test project's. xunit 2 never calls it, and xunit 3 runs its tests through it.
        var (start, result) = xunit == XunitVersion.Two
            ? ("static Lab() => typeof(Lab).Assembly.EntryPoint!.Invoke(null, [Array.Empty<string>()]);\n\n    ", "Task.FromResult(0)")
            : ("", "Xunit.Runner.InProc.SystemConsole.ConsoleRunner.Run(arguments)");
        sources["Lab.cs"] = $$"""
            using ActorLab.Core;

            /// <summary>Takes the place of the lab's command line, so that the spec gets the algorithms of your program.</summary>
            internal static class Lab
            {
                {{start}}public static Seq<Algorithm> Algorithms { get; private set; }

                public static Task<int> Run(string[] arguments, Seq<Algorithm> algorithms)
                {
                    Algorithms = algorithms;
                    return {{result}};
                }
            }

            """;
        return sources;
    }

    private static string WithLines(string text, Func<string, string> change) => string.Join('\n', text.Split('\n').Select(change));
}
