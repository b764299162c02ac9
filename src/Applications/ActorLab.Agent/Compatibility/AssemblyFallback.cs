using System.Reflection;
using System.Runtime.InteropServices;
using System.Runtime.Loader;

namespace ActorLab.Agent;

/// <summary>Supplies assemblies that the program lacks. .NET asks it last, so the program's own always win.</summary>
public static class AssemblyFallback
{
    private static readonly HashSet<string> Own =
    [
        .. ((string?)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES") ?? "").Split(Path.PathSeparator)
            .Select(path => Path.GetFileNameWithoutExtension(path)),
    ];

    /// <summary>Where the description is, with the assemblies that only it needs.</summary>
    public static string? DescriptionFolder { get; set; }

    /// <summary>Whether the program has an assembly. In a simulation, the real process is not the program's.</summary>
    public static Func<string, bool> Has { get; set; } = name => Own.Contains(name);

    /// <returns>Null if the program does not have it.</returns>
    public static Assembly? OfProgram(string name) => Has(name) ? Assembly.Load(name) : null;

    /// <param name="drivers">See <see cref="AgentConfig.Drivers"/>.</param>
    public static void Install(string[] drivers)
    {
        AssemblyLoadContext.Default.Resolving += (context, wanted) => wanted.Name switch
        {
            null => null,
            "ActorLab.Agent" => typeof(AssemblyFallback).Assembly,

            // The program has an older version than the agent was compiled against.
            var name when Own.Contains(name) => wanted.Version is null ? null : Assembly.Load(name),
            var name => drivers.Where(path => Path.GetFileName(path) == $"{name}.dll")
                .Concat(DescriptionFolder is null ? [] : [Path.Combine(DescriptionFolder, $"{name}.dll")])
                .Where(File.Exists).Select(context.LoadFromAssemblyPath).FirstOrDefault(),
        };
        AssemblyLoadContext.Default.ResolvingUnmanagedDll += (_, name) => name != "e_sqlite3" ? 0 : drivers.Where(Directory.Exists)
            .SelectMany(Directory.EnumerateFiles).Where(file => Path.GetFileName(file).Contains($"{name}.", StringComparison.Ordinal))
            .Select(NativeLibrary.Load).FirstOrDefault();
    }
}
