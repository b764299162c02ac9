using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace ActorLab.Seeded;

/// <summary>What can be read of an assembly at once.</summary>
/// <param name="Id">That of its module, which differs for every build.</param>
/// <param name="References">The names of the assemblies that it refers to.</param>
public sealed record AssemblyHeader(Guid Id, IReadOnlyList<string> References)
{
    /// <returns>Null if the file is not an assembly.</returns>
    public static AssemblyHeader? Of(string library)
    {
        try
        {
            using var file = new PEReader(File.OpenRead(library));
            var metadata = file.GetMetadataReader();
            var references = metadata.AssemblyReferences.Select(one => metadata.GetString(metadata.GetAssemblyReference(one).Name));
            return new(metadata.GetGuid(metadata.GetModuleDefinition().Mvid), [.. references]);
        }
        catch (Exception e) when (e is BadImageFormatException or InvalidOperationException)
        {
            return null;
        }
    }
}
