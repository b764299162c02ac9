using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace ActorLab.Playground;

/// <summary>
/// A type that is compiled again hides the lab's own, but its extension members would be ambiguous with the lab's. So the compiler is
/// shown a library in which those classes lie in the global namespace, where it looks last. That library never runs.
/// </summary>
internal static class ExtensionClasses
{
    private const int FlagBytes = 4;

    /// <summary>The extension methods that a file declares, each with its class.</summary>
    public static IEnumerable<(string Class, string Method)> In(string text)
    {
        var holder = "";
        var isInBlock = false;
        foreach (var line in text.Split('\n'))
        {
            if (line.Split("static class ") is [_, var name])
            {
                holder = name.Trim();
            }

            isInBlock = line.StartsWith("    extension", StringComparison.Ordinal) || (isInBlock && line.TrimEnd() != "    }");
            if (line.Split('(', 2) is [var head, var parameters] && (isInBlock
                ? head.Contains("public ", StringComparison.Ordinal)
                : head.Contains(" static ", StringComparison.Ordinal) && parameters.StartsWith("this ", StringComparison.Ordinal)))
            {
                var withoutTypeParameters = head.EndsWith('>') ? head[..head.LastIndexOf('<')] : head;
                yield return (holder, withoutTypeParameters.Split(' ')[^1]);
            }
        }
    }

    /// <summary>Clears the namespace in the rows of these classes: ECMA-335, II.22.37.</summary>
    public static byte[] MovedAside(byte[] library, Set<string> classes)
    {
        using var file = new PEReader(new MemoryStream(library));
        var metadata = file.GetMetadataReader();
        var table = file.PEHeaders.MetadataStartOffset + metadata.GetTableMetadataOffset(TableIndex.TypeDef);
        var nameBytes = metadata.GetHeapSize(HeapIndex.String) > ushort.MaxValue ? 4 : 2;
        var copy = library.ToArray();
        foreach (var type in metadata.TypeDefinitions)
        {
            if (classes.Contains(metadata.GetString(metadata.GetTypeDefinition(type).Name)))
            {
                var row = table + ((MetadataTokens.GetRowNumber(type) - 1) * metadata.GetTableRowSize(TableIndex.TypeDef));
                copy.AsSpan(row + FlagBytes + nameBytes, nameBytes).Clear();
            }
        }

        return copy;
    }
}
