using System.Reflection;
using System.Runtime.Loader;
using ActorLab.Console;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>Takes the parser of C# from the installed SDK, which <c>lab describe</c> needs anyway. That saves the lab 10 MB.</summary>
internal static class SdkRoslyn
{
    private const string Parser = "Microsoft.CodeAnalysis.CSharp";

    private static readonly Lazy<bool> IsFound = new(TryRegister);

    /// <summary>Call it before any method that names a type of Roslyn.</summary>
    /// <exception cref="BadInput">No SDK is new enough.</exception>
    public static void Require()
    {
        if (!IsFound.Value)
        {
            throw new BadInput("Reading an AppHost needs the .NET SDK, version 11 or later, beside the runtime that runs the lab.");
        }
    }

    /// <summary>The oldest SDK that will do is the most likely to fit this runtime.</summary>
    private static bool TryRegister()
    {
        var needed = typeof(SdkRoslyn).Assembly.GetReferencedAssemblies().First(name => name.Name == Parser).Version;
        var sdks = Path.GetFullPath("../sdk", SharedFrameworks.Folder);
        var folders =
            from sdk in Directory.Exists(sdks) ? Directory.GetDirectories(sdks) : []
            let file = Path.Combine(sdk, "Roslyn", "bincore", $"{Parser}.dll")
            let version = File.Exists(file) ? AssemblyName.GetAssemblyName(file).Version : null
            where version >= needed
            orderby version
            select Path.GetDirectoryName(file);
        if (folders.FirstOrDefault() is not { } folder)
        {
            return false;
        }

        AssemblyLoadContext.Default.Resolving += (context, wanted) => wanted.Name is Parser or "Microsoft.CodeAnalysis"
            ? context.LoadFromAssemblyPath(Path.Combine(folder, $"{wanted.Name}.dll"))
            : null;
        return true;
    }
}
