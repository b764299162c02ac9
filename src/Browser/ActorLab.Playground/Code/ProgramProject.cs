namespace ActorLab.Playground;

/// <summary>A package that a project asks for, and where it does.</summary>
public sealed record PackageUse(string Name, string File, int Line);

/// <summary>What becomes one assembly of a reader's program: a project file with its folder, or files that have none.</summary>
/// <param name="Name">Of the assembly that <c>dotnet build</c> would make.</param>
/// <param name="Path">Of its project file; without one, of its first source file.</param>
public sealed record ProgramProject(string Name, string Path)
{
    /// <summary>The name of the assembly in the tab. The engine numbers it, so that it can load one version after another.</summary>
    public string AssemblyName => $"{Name}-{Compiler.Actors}";

    public bool IsExecutable { get; init; }

    /// <summary>Whether it is only a <c>ClusterApp</c>, so that the program can run without it.</summary>
    public bool IsDescription { get; init; }

    public List<string> Sources { get; init; } = [];

    /// <summary>The paths of the files that lie beside the running program, by their names there.</summary>
    public Dictionary<string, string> Contents { get; init; } = [];

    /// <summary>The paths of its embedded resources, by their names.</summary>
    public Dictionary<string, string> Resources { get; init; } = [];

    /// <summary>The <see cref="Path"/> of each project that it refers to.</summary>
    public List<string> References { get; init; } = [];

    /// <summary>With its SDK, its frameworks, and the projects that it refers to but that are not among the files.</summary>
    public List<PackageUse> Packages { get; init; } = [];

    /// <summary>What follows <c>global using</c> in each of its implicit directives.</summary>
    public List<string> Usings { get; init; } = [];

    /// <summary>What it defines for <c>#if</c>, beside the usual symbols.</summary>
    public List<string> Symbols { get; init; } = [];

    public bool HasNullable { get; init; }
}
