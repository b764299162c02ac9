using System.Reflection;
using System.Runtime.Loader;
using Mono.Cecil;

namespace ActorLab.Playground;

/// <summary>A reader's code as assemblies. The last has the algorithm, and may use those before it.</summary>
public sealed record Compiled(params byte[][] Assemblies)
{
    public static Compiled Parse(string text) => new([.. text.Split(' ').Select(Convert.FromBase64String)]);

    /// <summary>Makes an assembly take types from <paramref name="replacement"/> wherever that has one of the same name.</summary>
    public static void Redirect(ModuleDefinition user, byte[] replacement)
    {
        using var module = ModuleDefinition.ReadModule(new MemoryStream(replacement));
        var name = new AssemblyNameReference(module.Assembly.Name.Name, module.Assembly.Name.Version);
        user.AssemblyReferences.Add(name);
        foreach (var type in user.GetTypeReferences().Where(type => !type.IsNested && module.GetType(type.FullName) is not null))
        {
            type.Scope = name;
        }
    }

    public string ToText() => string.Join(' ', Assemblies.Select(assembly => Convert.ToBase64String(assembly)));

    public Assembly Load()
    {
        var context = new AssemblyLoadContext("a reader's code");
        return Array.ConvertAll(Assemblies, assembly => context.LoadFromStream(new MemoryStream(assembly)))[^1];
    }
}
