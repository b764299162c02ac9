using System.Reflection;
using System.Runtime.Loader;

namespace ActorLab.Seeded;

/// <summary>The load context of a user's program, as the hooks see it.</summary>
public interface IUsersAssemblies
{
    /// <summary>The program's assemblies that are loaded, packages included.</summary>
    IEnumerable<Assembly> Loaded { get; }

    /// <summary>Whether it is the user's own code, and not a package.</summary>
    bool IsUsers(Assembly assembly);

    /// <summary>Whether a real process of the program could have loaded this assembly.</summary>
    bool Shows(Assembly assembly);

    /// <summary>The context that the program is told an assembly is in.</summary>
    AssemblyLoadContext? ContextOf(Assembly assembly);

    /// <summary>The file to load in the place of an assembly. A path that is not an assembly's is left for .NET to refuse.</summary>
    string FileFor(string library);

    /// <summary>The same for an assembly that a process has in memory.</summary>
    /// <param name="image">The original.</param>
    /// <param name="isLoadedOnce">Whether all processes will use the same loaded assembly. If not, its static fields can stay.</param>
    /// <returns>Null if it needs no change.</returns>
    byte[]? Rewritten(byte[] image, bool isLoadedOnce);
}
