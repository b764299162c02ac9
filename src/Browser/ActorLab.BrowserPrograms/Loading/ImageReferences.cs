using System.Reflection.Metadata;
using System.Reflection.PortableExecutable;

namespace ActorLab.BrowserPrograms;

/// <summary>What a compiled assembly refers to. No other class may name its library, which the trimmed pack lacks.</summary>
internal static class ImageReferences
{
    public static List<(string Type, string Member)> CallsIn(byte[] image)
    {
        using var file = new PEReader(new MemoryStream(image));
        var metadata = file.GetMetadataReader();
        return
        [
            .. from member in metadata.MemberReferences.Select(metadata.GetMemberReference)
               where member.Parent.Kind == HandleKind.TypeReference
               let type = metadata.GetTypeReference((TypeReferenceHandle)member.Parent)
               select (metadata.GetString(type.Name), metadata.GetString(member.Name)),
        ];
    }

    public static bool NamesImmutableHashes(byte[] image)
    {
        using var file = new PEReader(new MemoryStream(image));
        var metadata = file.GetMetadataReader();
        return metadata.TypeReferences.Select(metadata.GetTypeReference)
            .Any(type => metadata.GetString(type.Name) is "ImmutableHashSet`1" or "ImmutableDictionary`2");
    }
}
