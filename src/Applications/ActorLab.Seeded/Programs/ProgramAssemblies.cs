using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>Says which file each assembly of a program comes from. The lab rewrites by this, and a worker loads by it.</summary>
/// <param name="library">The program's dll.</param>
/// <param name="extraFolder">A folder with more assemblies, such as the description's.</param>
public sealed class ProgramAssemblies(string library, string? extraFolder)
{
    public const string Seeded = "ActorLab.Seeded", Agent = "ActorLab.Agent";
    public const string KnownAssemblies = "TRUSTED_PLATFORM_ASSEMBLIES", NativeFolders = "NATIVE_DLL_SEARCH_DIRECTORIES";

    /// <summary>It keeps the prefixes of all listeners in a static table, so it counts as part of the program.</summary>
    private const string HttpListener = "System.Net.HttpListener";

    private readonly AssemblyDependencyResolver _resolver = new(library);

    /// <summary>The paths of the lab's own assemblies and of .NET's, by their names.</summary>
    public static IReadOnlyDictionary<string, string> OfLab { get; } = Listed(KnownAssemblies)
        .DistinctBy(Path.GetFileNameWithoutExtension).ToDictionary(path => Path.GetFileNameWithoutExtension(path));

    /// <summary>The database drivers that the lab lends to a program that lacks them, as prefixes of assembly names.</summary>
    public static string[] Lent { get; } = ["Microsoft.Data.Sqlite", "SQLitePCLRaw.", "Npgsql"];

    public string Library => library;

    public ProgramFiles Files { get; } = ProgramFiles.Of(library);

    /// <summary>The paths in one of the lists that .NET has made for this process.</summary>
    public static string[] Listed(string name) =>
        $"{AppContext.GetData(name)}".Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);

    /// <summary>Whether a program uses the very assembly that the worker has loaded.</summary>
    public static bool IsOfWorker(string name) =>
        name == Seeded || (name != HttpListener && SharedFrameworks.Contain(OfLab.GetValueOrDefault(name)));

    /// <returns>Null unless the program itself brings this assembly.</returns>
    public string? OwnPathOf(string name) => _resolver.ResolveAssemblyToPath(new AssemblyName { Name = name });

    public string? NativePathOf(string name) => _resolver.ResolveUnmanagedDllToPath(name);

    /// <summary>A program without Akka.NET gets the lab's, because the agent's code names its types.</summary>
    /// <returns>Null if there is no such file, or if the assembly <see cref="IsOfWorker"/>.</returns>
    public string? PathOf(AssemblyName assembly)
    {
        var labs = OfLab.GetValueOrDefault(assembly.Name!);
        var path = assembly.Name! switch
        {
            var name when IsOfWorker(name) => null,
            Agent or HttpListener => labs,
            _ when _resolver.ResolveAssemblyToPath(assembly) is { } own => own,
            var name when Lent.Any(name.StartsWith) => labs,
            var name when name.StartsWith("Akka", StringComparison.Ordinal) && OwnPathOf("Akka") is null => labs,
            var name => extraFolder is null ? null : Path.Combine(extraFolder, $"{name}.dll"),
        };
        return File.Exists(path) ? path : null;
    }

    /// <summary>Whether the file is the user's own code, and not a package.</summary>
    public bool IsUsers(string path) => path == library
        || (Path.GetFileNameWithoutExtension(path) is var name && Files.Projects.Contains(name) && path != OfLab.GetValueOrDefault(name));
}
