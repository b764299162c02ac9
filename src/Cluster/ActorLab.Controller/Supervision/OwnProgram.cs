using System.Diagnostics;
using System.Reflection;
using System.Runtime.InteropServices;
using System.Text;

namespace ActorLab.Controller;

/// <summary>How this program starts itself again: the built executable, never <c>dotnet run</c>.</summary>
public static class OwnProgram
{
    private static string _library = "lab.dll";

    /// <summary>Says which program this is. Without it, and for one without a file, it is the lab's own.</summary>
    public static void Is(Assembly? program) => _library = program?.Location is { Length: > 0 } library ? library : _library;

    /// <summary>A start of this program with other arguments and with its standard streams in pipes.</summary>
    public static ProcessStartInfo StartInfo(params IEnumerable<string> arguments)
    {
        LabVersion.RequireInstalled();

        // Precompiled code of a package is loaded from a subfolder, where the program's settings are not.
        var (program, first) = Find(Path.Combine(AppContext.BaseDirectory, Path.GetFileName(_library)));
        var info = new ProcessStartInfo(program, first.Concat(arguments))
        {
            UseShellExecute = false,
            RedirectStandardInput = true,
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = OperatingSystem.IsWindows() ? Encoding.UTF8 : null,
            StandardErrorEncoding = OperatingSystem.IsWindows() ? Encoding.UTF8 : null,
            CreateNoWindow = true,
        };

        // The executable looks for .NET in the usual places only: it may be the copy in somebody's home that runs us now.
        info.Environment["DOTNET_ROOT"] = DotnetRoot();
        return info;
    }

    /// <summary>What any <c>dotnet</c> needs to start this program. Under a test, its settings are the test project's.</summary>
    public static string[] HostArguments()
    {
        LabVersion.RequireInstalled();
        var dependencies = $"{AppContext.GetData("APP_CONTEXT_DEPS_FILES")}".Split(';')[0];
        return
        [
            "exec", "--runtimeconfig", $"{dependencies[..^"deps.json".Length]}runtimeconfig.json", "--depsfile", dependencies,
            Path.Combine(AppContext.BaseDirectory, Path.GetFileName(_library)),
        ];
    }

    /// <summary>The executable beside the library; without one, <c>dotnet</c> with the library.</summary>
    private static (string Program, IEnumerable<string> First) Find(string library)
    {
        var beside = Path.ChangeExtension(library, OperatingSystem.IsWindows() ? ".exe" : null);
        return File.Exists(beside) ? (beside, []) : (DotnetHost(), [library]);
    }

    /// <summary>The folder of <c>dotnet</c>, three above <c>shared/Microsoft.NETCore.App/11.0.0/</c>.</summary>
    private static string DotnetRoot() =>
        Path.GetFullPath(Path.Combine(RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", ".."));

    public static string DotnetHost() => Path.Combine(DotnetRoot(), OperatingSystem.IsWindows() ? "dotnet.exe" : "dotnet");
}
