namespace ActorLab.Playground;

/// <summary>A package that a project asks for, and where it does.</summary>
public sealed record PackageUse(string Name, string File, int Line)
{
    public string? Version { get; init; }
}

/// <summary>What becomes one assembly of a reader's program: a project file with its folder, or files that have none.</summary>
/// <param name="Name">Of the assembly that <c>dotnet build</c> would make.</param>
/// <param name="Path">Of its project file; without one, of its first source file.</param>
public sealed record ProgramProject(string Name, string Path)
{
    /// <summary>Where <c>dotnet build</c> puts a program, from the folder of its project.</summary>
    public const string OutputFolder = $"bin/Debug/{TargetFrameworks.OfTab}";

    /// <summary>The name of the assembly in the tab. The engine numbers it, so that it can load one version after another.</summary>
    public string AssemblyName => $"{Name}-{Compiler.Actors}";

    public bool IsExecutable { get; init; }

    /// <summary>Whether it is only a <c>ClusterApp</c>, so that the program can run without it.</summary>
    public bool IsDescription { get; init; }

    /// <summary>Whether it has xunit's tests, which makes it a program: see <see cref="TestProjects"/>.</summary>
    public bool IsTest { get; init; }

    public List<string> Sources { get; init; } = [];

    /// <summary>The paths of the files in the folder where the program runs, by their names there.</summary>
    public Dictionary<string, string> Contents { get; init; } = [];

    /// <summary>The same for the files that it copies to the <see cref="OutputFolder"/> of each program that needs it.</summary>
    public Dictionary<string, string> Copied { get; init; } = [];

    /// <summary>The paths of its embedded resources, by their names.</summary>
    public Dictionary<string, string> Resources { get; init; } = [];

    /// <summary>The <see cref="Path"/> of each project that it refers to.</summary>
    public List<string> References { get; init; } = [];

    /// <summary>With its SDK, its frameworks, and the projects that it refers to but that are not among the files.</summary>
    public List<PackageUse> Packages { get; init; } = [];

    /// <summary>What follows <c>global using</c> in each of its implicit directives.</summary>
    public List<string> Usings { get; init; } = [];

    /// <summary>What is defined for <c>#if</c>.</summary>
    public List<string> Symbols { get; init; } = ["DEBUG", "TRACE", .. TargetFrameworks.SymbolsOf(TargetFrameworks.OfTab)];

    public bool HasNullable { get; init; }

    public bool ChecksOverflow { get; init; }

    /// <summary>The class whose <c>Main</c> runs; null if the project names none.</summary>
    public string? MainType { get; init; }

    /// <summary>Whether it has a project file that <c>dotnet run</c> can take.</summary>
    public bool HasSdk { get; init; }

    /// <summary>Null unless it has a list of frameworks.</summary>
    public string? ChosenFramework { get; init; }

    /// <summary>What the tab could not evaluate in its project file.</summary>
    public List<Mistake> Warnings { get; init; } = [];

    /// <summary>This project, and then all that it refers to, also through others.</summary>
    public List<ProgramProject> WithReferences(List<ProgramProject> all)
    {
        List<ProgramProject> needed = [this];
        for (var index = 0; index < needed.Count; index++)
        {
            needed.AddRange(all.Where(other => needed[index].References.Contains(other.Path)).Except(needed).ToList());
        }

        return needed;
    }
}
