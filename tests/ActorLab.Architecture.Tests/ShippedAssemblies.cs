using System.Text.Json.Nodes;
using Mono.Cecil;

namespace ActorLab.Tests.Architecture;

/// <summary>A type or member that an assembly refers to, and that the shipped version of its target does not have.</summary>
/// <param name="From">The assembly that refers to it.</param>
/// <param name="To">The assembly that should have it.</param>
/// <param name="Member">Its signature; empty if the whole assembly is absent.</param>
internal sealed record MissingReference(string From, string To, string Member);

/// <summary>The assemblies of built projects, with those of their packages in the versions that the restore has chosen.</summary>
internal sealed class ShippedAssemblies : IAssemblyResolver
{
    private readonly Dictionary<string, string> _own = [];
    private readonly Dictionary<string, string> _framework = [];
    private readonly Dictionary<string, AssemblyDefinition> _read = [];

    /// <param name="projects">Their folders in <c>src</c>. If two have an assembly, that of the later one counts.</param>
    public ShippedAssemblies(params string[] projects)
    {
        Type[] ofFrameworks = [typeof(object), typeof(Microsoft.AspNetCore.Http.HttpContext)];
        foreach (var file in ofFrameworks.SelectMany(type => Directory.GetFiles(Path.GetDirectoryName(type.Assembly.Location)!, "*.dll")))
        {
            _framework[Path.GetFileNameWithoutExtension(file)] = file;
        }

        var built = new DirectoryInfo(AppContext.BaseDirectory);
        foreach (var folder in projects.Select(project => Repository.Projects[project]))
        {
            var ours = Directory.GetFiles(Path.Combine(folder, "bin", built.Parent!.Name, built.Name), "*.dll");
            foreach (var file in ours.Concat(FilesOfPackages(folder)))
            {
                _own[Path.GetFileNameWithoutExtension(file)] = file;
            }
        }
    }

    public IEnumerable<MissingReference> Missing() => _own.Keys.SelectMany(MissingIn).Distinct();

    public AssemblyDefinition Resolve(AssemblyNameReference name) => Find(name.Name) ?? throw new AssemblyResolutionException(name);

    public AssemblyDefinition Resolve(AssemblyNameReference name, ReaderParameters parameters) => Resolve(name);

    public void Dispose()
    {
        foreach (var assembly in _read.Values)
        {
            assembly.Dispose();
        }
    }

    private static IEnumerable<string> FilesOfPackages(string project)
    {
        var assets = JsonNode.Parse(File.ReadAllText(Path.Combine(project, "obj", "project.assets.json")))!;
        return from package in assets["targets"]!.AsObject().First().Value!.AsObject()
               where (string?)package.Value!["type"] == "package"
               from file in package.Value!["runtime"]?.AsObject() ?? []
               where file.Key.EndsWith(".dll", StringComparison.Ordinal)
               select assets["packageFolders"]!.AsObject()
                   .Select(cache => Path.Combine(cache.Key, (string)assets["libraries"]![package.Key]!["path"]!, file.Key))
                   .First(File.Exists);
    }

    private IEnumerable<MissingReference> MissingIn(string assembly)
    {
        var module = Find(assembly)!.MainModule;
        foreach (var member in module.GetTypeReferences().Concat(module.GetMemberReferences()))
        {
            // The runtime itself supplies the methods of arrays.
            var type = member as TypeReference ?? member.DeclaringType;
            if (!type.IsArray && type.Scope is AssemblyNameReference target && Check(assembly, target.Name, member) is { } missing)
            {
                yield return missing;
            }
        }
    }

    /// <returns>Null if it exists.</returns>
    private static MissingReference? Check(string from, string to, MemberReference member)
    {
        try
        {
            return member.Resolve() is null ? new(from, to, member.FullName) : null;
        }
        catch (AssemblyResolutionException absent)
        {
            return new(from, absent.AssemblyReference.Name, "");
        }
    }

    private AssemblyDefinition? Find(string name)
    {
        if (!_read.TryGetValue(name, out var assembly) && (_own.GetValueOrDefault(name) ?? _framework.GetValueOrDefault(name)) is { } file)
        {
            assembly = _read[name] = AssemblyDefinition.ReadAssembly(file, new ReaderParameters { AssemblyResolver = this });
        }

        return assembly;
    }
}
