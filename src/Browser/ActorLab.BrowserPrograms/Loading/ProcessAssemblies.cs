using System.Reflection;
using System.Runtime.Serialization;
using System.Text;
using System.Text.RegularExpressions;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The reader's assemblies as one process knows them. All are loaded into the tab under numbered names, but a process has only those of its
/// own build, and its code and settings use their plain names.
/// </summary>
/// <param name="own">Those of its build.</param>
/// <param name="lacking">The others.</param>
internal sealed partial class ProcessAssemblies(Assembly[] own, Assembly[] lacking)
{
    private readonly Dictionary<string, string> _loadedNames = own.ToDictionary(LoadedProgram.NameOf, assembly => assembly.GetName().Name!);

    private readonly (string Plain, string Loaded, byte[] Bytes)[] _lacking =
    [
        .. from assembly in lacking
           let loaded = assembly.GetName().Name!
           select (LoadedProgram.NameOf(assembly), loaded, Encoding.UTF8.GetBytes(loaded)),
    ];

    /// <returns>The name under which it is loaded; null if it is none of these.</returns>
    public string? ResolveAssembly(string name) => _loadedNames.GetValueOrDefault(name.Split(',')[0].Trim());

    /// <returns>The name under which the type is found here; for any other type, the same name.</returns>
    public string ResolveType(string name)
    {
        // A pasted file has no project, so nobody knows what its assembly is called.
        if (ResolveAssembly("Program") is { } pasted && name.Split(',', StringSplitOptions.TrimEntries) is [var type, var assembly, ..]
            && !type.Contains('[') && ResolveAssembly(assembly) is null && Array.Find(own, IsPasted)!.GetType(type) is not null)
        {
            return $"{type}, {pasted}";
        }

        return AssemblyOfType().Replace(name, plain => ResolveAssembly(plain.Value) ?? plain.Value);
    }

    /// <exception cref="SerializationException">The message names an assembly of another process.</exception>
    public void RequireTypesOf(byte[] message, string? manifest)
    {
        foreach (var (plain, loaded, bytes) in _lacking)
        {
            if (manifest?.Contains(loaded, StringComparison.Ordinal) == true || message.AsSpan().IndexOf(bytes) >= 0)
            {
                throw new SerializationException(
                    $"The message has a type of the assembly {plain}, which this process lacks: move it to a project that both refer to.");
            }
        }
    }

    private static bool IsPasted(Assembly assembly) => LoadedProgram.NameOf(assembly) == "Program";

    [GeneratedRegex(@"(?<=,\s*)[\w.-]+(?=\s*(,|\]|$))")]
    private static partial Regex AssemblyOfType();
}
