using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>
/// A user's program with its own packages, unchanged, beside the lab's in one real process. All nodes that run the program share it.
/// </summary>
internal sealed class ProgramContext : AssemblyLoadContext
{
    private static readonly Dictionary<string, ProgramContext> Known = [];

    private static readonly Dictionary<string, string> OfLab = Listed("TRUSTED_PLATFORM_ASSEMBLIES")
        .DistinctBy(Path.GetFileNameWithoutExtension).ToDictionary(path => Path.GetFileNameWithoutExtension(path));

    private static readonly string Frameworks = Path.GetFullPath("../..", RuntimeEnvironment.GetRuntimeDirectory());
    private static readonly string[] Shared = ["ActorLab.Seeded", "Microsoft.AspNetCore.TestHost"];
    private static readonly string[] Lent = ["Microsoft.Data.Sqlite", "SQLitePCLRaw."];

    private readonly AssemblyDependencyResolver _resolver;
    private readonly string? _extraFolder;

    /// <summary>The frameworks look an application's parts up by name, in their own context.</summary>
    static ProgramContext() => Default.Resolving += (_, name) =>
        Entered?.Has(name.Name!) == true ? Entered.LoadFromAssemblyName(name) : null;

    private ProgramContext(string library, string? extraFolder)
        : base(library)
    {
        _resolver = new AssemblyDependencyResolver(library);
        _extraFolder = extraFolder;
        Program = LoadFromAssemblyPath(library);
    }

    public Assembly Program { get; }

    private static ProgramContext? Entered { get; set; }

    /// <param name="library">The program's dll.</param>
    /// <param name="extraFolder">A folder with more assemblies, such as the description's.</param>
    public static ProgramContext Of(string library, string? extraFolder) =>
        Known.GetValueOrDefault(library) ?? (Known[library] = new ProgramContext(library, extraFolder));

    /// <summary>Whether the program itself brings this assembly.</summary>
    public bool Has(string name) => _resolver.ResolveAssemblyToPath(new AssemblyName(name)) is not null;

    /// <summary>Makes this the real process's entry assembly and base folder, which a generic host reads while it starts.</summary>
    public void Enter()
    {
        var folder = Path.GetDirectoryName(Program.Location)!;
        Entered = this;
        Environment.CurrentDirectory = folder;
        Assembly.SetEntryAssembly(Program);
        AppContext.SetData("APP_CONTEXT_BASE_DIRECTORY", folder + Path.DirectorySeparatorChar);
    }

    /// <summary>It never falls back to the lab's own packages, which may be of other versions.</summary>
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        var name = assemblyName.Name!;
        var labs = OfLab.GetValueOrDefault(name);
        if (Shared.Contains(name) || labs?.StartsWith(Frameworks, StringComparison.Ordinal) == true)
        {
            return Default.LoadFromAssemblyName(new AssemblyName(name));
        }

        var path = PathOf(assemblyName, labs);
        if (File.Exists(path))
        {
            return LoadFromAssemblyPath(path);
        }

        // Returning null would make .NET load the lab's copy.
        return labs is null ? null : throw new FileNotFoundException($"The program has no assembly {name}.", name);
    }

    /// <summary>All programs get the lab's SQLite, because they share its databases in memory.</summary>
    protected override nint LoadUnmanagedDll(string unmanagedDllName)
    {
        var path = unmanagedDllName == "e_sqlite3"
            ? Listed("NATIVE_DLL_SEARCH_DIRECTORIES").Where(Directory.Exists)
                .SelectMany(folder => Directory.EnumerateFiles(folder, $"*{unmanagedDllName}.*")).FirstOrDefault()
            : _resolver.ResolveUnmanagedDllToPath(unmanagedDllName);
        return path is null ? 0 : LoadUnmanagedDllFromPath(path);
    }

    private string? PathOf(AssemblyName assembly, string? labsCopy) => assembly.Name! switch
    {
        "ActorLab.Agent" => labsCopy,
        _ when _resolver.ResolveAssemblyToPath(assembly) is { } own => own,
        var name when Lent.Any(name.StartsWith) => labsCopy,
        var name => _extraFolder is null ? null : Path.Combine(_extraFolder, $"{name}.dll"),
    };

    private static string[] Listed(string name) =>
        $"{AppContext.GetData(name)}".Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
}
