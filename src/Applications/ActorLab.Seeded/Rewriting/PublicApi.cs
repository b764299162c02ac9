using System.Reflection;
using System.Reflection.Metadata;
using System.Reflection.Metadata.Ecma335;
using System.Reflection.PortableExecutable;

namespace ActorLab.Seeded;

/// <summary>
/// The lab's assemblies use each other's public types freely, but users' code may use only what <c>src/Packages/public-api.txt</c> lists.
/// So their compiler gets a copy of each assembly in which all else is internal. That copy never runs.
/// </summary>
public static class PublicApi
{
    /// <summary>Where the row of a method has its flags: ECMA-335, II.22.26. Those of types and fields come first in their rows.</summary>
    private const int OffsetOfMethodFlags = 6;

    /// <summary>The three lowest bits of all these flags say who has access.</summary>
    private const byte AccessMask = 0b111;

    private static readonly string[] Accessors = ["get_", "set_", "add_", "remove_"];

    private static readonly string[] OfEveryType =
    [
        ".ctor", "value__", "Equals", "GetHashCode", "ToString", "PrintMembers", "Deconstruct", "<Clone>$", "EqualityContract",
        "RegisterFormatter", "Serialize", "Deserialize", "Invoke", "BeginInvoke", "EndInvoke",
    ];

    /// <summary>The members of each listed type. A name that ends in a star stands for all types below a namespace.</summary>
    public static IReadOnlyDictionary<string, string[]> Listed => field ??= ReadList();

    /// <summary>Returns a copy of an assembly in which only the listed types and members are public.</summary>
    public static byte[] Restrict(byte[] assembly)
    {
        using var file = new PEReader(new MemoryStream(assembly));
        var metadata = file.GetMetadataReader();
        var copy = assembly.ToArray();
        var wholeNamespaces = Listed.Keys.Where(name => name.EndsWith('*')).Select(name => name.TrimEnd('*')).ToList();
        foreach (var handle in metadata.TypeDefinitions)
        {
            var type = metadata.GetTypeDefinition(handle);
            var name = NameOf(type, metadata);
            if (wholeNamespaces.Exists(start => name.StartsWith(start, StringComparison.Ordinal)))
            {
                continue;
            }

            if (Listed.TryGetValue(name, out var members))
            {
                RestrictMembers(type, members);
            }
            else
            {
                SetAccess(TableIndex.TypeDef, handle, 0, (byte)(type.IsNested ? TypeAttributes.NestedAssembly : TypeAttributes.NotPublic));
            }
        }

        return copy;

        void RestrictMembers(TypeDefinition type, string[] members)
        {
            foreach (var method in type.GetMethods().Where(method => !IsListed(metadata.GetMethodDefinition(method).Name, members)))
            {
                SetAccess(TableIndex.MethodDef, method, OffsetOfMethodFlags, (byte)MethodAttributes.Assembly);
            }

            foreach (var field in type.GetFields().Where(field => !IsListed(metadata.GetFieldDefinition(field).Name, members)))
            {
                SetAccess(TableIndex.Field, field, 0, (byte)FieldAttributes.Assembly);
            }
        }

        bool IsListed(StringHandle member, string[] members)
        {
            var name = metadata.GetString(member);
            var accessor = Array.Find(Accessors, start => name.StartsWith(start, StringComparison.Ordinal)) ?? "";
            name = name[accessor.Length..];
            return members.Contains(name) || OfEveryType.Contains(name) || name.StartsWith("op_", StringComparison.Ordinal);
        }

        void SetAccess(TableIndex table, EntityHandle row, int offset, byte access)
        {
            var start = file.PEHeaders.MetadataStartOffset + metadata.GetTableMetadataOffset(table);
            ref var flags = ref copy[start + ((MetadataTokens.GetRowNumber(row) - 1) * metadata.GetTableRowSize(table)) + offset];
            flags = (byte)((flags & ~AccessMask) | access);
        }
    }

    /// <summary>A type that the compiler makes for an extension block has the name of its class.</summary>
    private static string NameOf(TypeDefinition type, MetadataReader metadata)
    {
        var name = metadata.GetString(type.Name);
        if (!type.IsNested)
        {
            return $"{metadata.GetString(type.Namespace)}.{name}";
        }

        var outer = NameOf(metadata.GetTypeDefinition(type.GetDeclaringType()), metadata);
        return name.StartsWith('<') ? outer : $"{outer}+{name}";
    }

    private static Dictionary<string, string[]> ReadList()
    {
        using var list = new StreamReader(typeof(PublicApi).Assembly.GetManifestResourceStream("public-api.txt")!);
        return list.ReadToEnd().Split('\n', StringSplitOptions.RemoveEmptyEntries | StringSplitOptions.TrimEntries)
            .Where(line => !line.StartsWith('#'))
            .Select(line => line.Split(' '))
            .ToDictionary(words => words[0], words => words[1..]);
    }
}
