using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>
/// One copy of a user's program and its packages, beside the lab's in one real process. It has static fields of its own.
/// </summary>
internal sealed class ProgramContext : AssemblyLoadContext, IUsersAssemblies
{
    private const string KnownAssemblies = "TRUSTED_PLATFORM_ASSEMBLIES";
    private const string NativeFolders = "NATIVE_DLL_SEARCH_DIRECTORIES", DependencyFiles = "APP_CONTEXT_DEPS_FILES";

    private static readonly Dictionary<string, string> OfLab = Listed(KnownAssemblies)
        .DistinctBy(Path.GetFileNameWithoutExtension).ToDictionary(path => Path.GetFileNameWithoutExtension(path));

    private readonly AssemblyDependencyResolver _resolver;
    private readonly ProgramFiles _files;
    private readonly string? _extraFolder;
    private readonly string _scratch;
    private readonly string _folder;
    private readonly ProbePlan? _probes;
    private readonly Dictionary<string, string> _hostData;

    /// <param name="library">The program's dll.</param>
    /// <param name="extraFolder">A folder with more assemblies, such as the description's.</param>
    /// <param name="scratch">A folder for copies of assemblies.</param>
    /// <param name="probes">Null unless its runs may be traced.</param>
    public ProgramContext(string library, string? extraFolder, string scratch, ProbePlan? probes = null)
        : base(library)
    {
        _resolver = new AssemblyDependencyResolver(library);
        _files = ProgramFiles.Of(library);
        _extraFolder = extraFolder;
        _scratch = scratch;
        _folder = Path.GetDirectoryName(library)!;
        _probes = probes;
        _hostData = HostData(library);
        Program = LoadFromAssemblyPath(CopyOfUsers(library));
    }

    /// <summary>The database drivers that the lab lends to a program that lacks them, as prefixes of assembly names.</summary>
    public static string[] Lent { get; } = ["Microsoft.Data.Sqlite", "SQLitePCLRaw.", "Npgsql"];

    /// <summary>The lab's SQLite, which all programs get, because they share its databases in memory.</summary>
    public static string? SqliteLibrary { get; } = Listed(NativeFolders).Where(Directory.Exists)
        .SelectMany(folder => Directory.EnumerateFiles(folder, "*e_sqlite3.*")).FirstOrDefault();

    public Assembly Program { get; }

    /// <summary>Whether the program itself brings this assembly.</summary>
    public bool Has(string name)
    {
        using var outside = new HookSwitch.Off();
        return _resolver.ResolveAssemblyToPath(new AssemblyName(name)) is not null;
    }

    public bool IsUsers(Assembly assembly) => assembly == Program || _files.Projects.Contains(assembly.GetName().Name!);

    public bool Shows(Assembly assembly)
    {
        var name = assembly.GetName().Name!;
        return GetLoadContext(assembly) == this
            ? name != "ActorLab.Agent" || Has(name)
            : IsOfOwnFramework(assembly.Location) || (SharedFrameworks.Contain(assembly.Location) && Has(name));
    }

    /// <summary>Gives a process what <c>dotnet</c> would give this program, if it were started in its own folder.</summary>
    public void SetUp(SimulatedProcess process)
    {
        process.Assemblies = this;
        process.Environment.EntryAssembly = Program;
        process.Environment.Directory = _folder;
        foreach (var (name, value) in _hostData.Concat(_files.Switches))
        {
            process.Environment.AppData[name] = value;
        }

        DotNetInternals.ForgetHttpListeners(Assemblies);
        if (OperatingSystem.IsWindows())
        {
            Environment.CurrentDirectory = _folder; // no hook gives it one of its own there
        }
    }

    /// <summary>It never falls back to the lab's own packages, which may be of other versions.</summary>
    protected override Assembly? Load(AssemblyName assemblyName)
    {
        using var outside = new HookSwitch.Off();
        var name = assemblyName.Name!;
        var labs = OfLab.GetValueOrDefault(name);
        if (name == "System.Net.HttpListener")
        {
            return LoadFromAssemblyPath(labs!); // it keeps the prefixes of all listeners in a static table
        }

        if (name == "ActorLab.Seeded" || SharedFrameworks.Contain(labs))
        {
            return GetLoadContext(typeof(object).Assembly)!.LoadFromAssemblyName(new AssemblyName(name));
        }

        var path = PathOf(assemblyName, labs);
        if (File.Exists(path))
        {
            return LoadFromAssemblyPath(_files.Projects.Contains(name) && path != labs ? CopyOfUsers(path)
                : _probes?.Libraries.Contains(name) == true ? AssemblyCopies.Of(path, _scratch, _probes.AddToLibrary)
                : MachineCode.FileFor(path, _scratch, isLabs: path == labs));
        }

        // Returning null would make .NET load the lab's copy.
        return labs is null ? null : throw new FileNotFoundException($"The program has no assembly {name}.", name);
    }

    protected override nint LoadUnmanagedDll(string unmanagedDllName)
    {
        using var outside = new HookSwitch.Off();
        var path = unmanagedDllName == "e_sqlite3" ? SqliteLibrary : _resolver.ResolveUnmanagedDllToPath(unmanagedDllName);
        return path is null ? 0 : LoadUnmanagedDllFromPath(path);
    }

    private bool IsOfOwnFramework(string path) =>
        SharedFrameworks.Contain(path) && (_files.HasAspNet || !SharedFrameworks.IsOfAspNet(path));

    /// <summary>What <c>dotnet</c> tells a program. Libraries look there for their modules, or for what to compile against.</summary>
    private Dictionary<string, string> HostData(string library)
    {
        var own = Directory.GetFiles(_folder, "*.dll")
            .Select(file => _resolver.ResolveAssemblyToPath(new AssemblyName { Name = Path.GetFileNameWithoutExtension(file) }));
        var assemblies = OfLab.Values.Where(IsOfOwnFramework).Concat(own.OfType<string>()).DistinctBy(Path.GetFileName);
        var ofFrameworks = $"{AppContext.GetData(DependencyFiles)}".Split(';').Where(IsOfOwnFramework);
        return new()
        {
            ["APP_CONTEXT_BASE_DIRECTORY"] = _folder + Path.DirectorySeparatorChar,
            [KnownAssemblies] = string.Join(Path.PathSeparator, assemblies.OrderBy(Path.GetFileName, StringComparer.Ordinal)),
            [DependencyFiles] = string.Join(';', ofFrameworks.Prepend(Path.ChangeExtension(library, ".deps.json"))),
            [NativeFolders] = string.Concat(Listed(NativeFolders).Where(IsOfOwnFramework).Select(one => one + Path.PathSeparator)),
        };
    }

    private string CopyOfUsers(string path) => AssemblyCopies.Of(path, _scratch, module =>
    {
        // The library may have been built together with the program.
        var hasProbes = _probes?.Libraries.Contains(module.Assembly.Name.Name) == true
            ? _probes.AddToLibrary(module)
            : _probes?.AddToUsers(module) == true;
        return PreemptionPoints.Add(module) || hasProbes;
    });

    /// <summary>A program without Akka.NET gets the lab's, because the agent's code names its types.</summary>
    private string? PathOf(AssemblyName assembly, string? labsCopy) => assembly.Name! switch
    {
        "ActorLab.Agent" => labsCopy,
        _ when _resolver.ResolveAssemblyToPath(assembly) is { } own => own,
        var name when Lent.Any(name.StartsWith) || (name.StartsWith("Akka", StringComparison.Ordinal) && !Has("Akka")) => labsCopy,
        var name => _extraFolder is null ? null : Path.Combine(_extraFolder, $"{name}.dll"),
    };

    /// <summary>The paths in one of the lists that .NET has made for this process.</summary>
    public static string[] Listed(string name) =>
        $"{AppContext.GetData(name)}".Split(Path.PathSeparator, StringSplitOptions.RemoveEmptyEntries);
}
