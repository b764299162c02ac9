using Mono.Cecil;

namespace ActorLab.Site;

/// <summary>Removes the attributes and the names of parameters that only compilers read, to make the first download smaller.</summary>
internal static class CompilerMetadata
{
    private const string Generated = "CompilerGeneratedAttribute";

    private const string TupleNames = "TupleElementNamesAttribute";

    private static readonly string[] Names =
    [
        Generated, TupleNames, "NullableAttribute", "NullableContextAttribute", "DebuggerBrowsableAttribute", "DebuggerHiddenAttribute",
        "PreserveAttribute", "ScopedRefAttribute", "IsReadOnlyAttribute", "ExtensionAttribute",
    ];

    /// <param name="path">An assembly, in a folder with those that it refers to.</param>
    /// <param name="withResources">Whether its embedded resources are removed too.</param>
    public static void RemoveFrom(string path, bool withResources)
    {
        using var resolver = new DefaultAssemblyResolver();
        resolver.AddSearchDirectory(Path.GetDirectoryName(path));
        using var module = ModuleDefinition.ReadModule(path, new ReaderParameters { AssemblyResolver = resolver, InMemory = true });
        foreach (var member in module.GetTypes().SelectMany(MembersOf))
        {
            foreach (var attribute in member.CustomAttributes.Where(one => Names.Contains(one.AttributeType.Name)).ToList())
            {
                if (!IsRead(member, attribute))
                {
                    member.CustomAttributes.Remove(attribute);
                }
            }
        }

        // JSON is read through the parameters of constructors.
        var methods = module.GetTypes().SelectMany(type => type.Methods).Where(method => !method.IsConstructor);
        foreach (var parameter in methods.SelectMany(method => method.Parameters))
        {
            parameter.Name = "";
        }

        if (withResources)
        {
            module.Resources.Clear();
        }

        module.Write(path);
    }

    /// <summary>The canonical form asks whether a record has its own Equals and ToString, and a codec names a field's tuple.</summary>
    private static bool IsRead(ICustomAttributeProvider member, CustomAttribute attribute) => attribute.AttributeType.Name switch
    {
        Generated => member is MethodDefinition { Name: nameof(Equals) or nameof(ToString) },
        TupleNames => member is FieldDefinition,
        _ => false,
    };

    private static IEnumerable<ICustomAttributeProvider> MembersOf(TypeDefinition type) =>
    [
        type, .. type.Fields, .. type.Properties, .. type.Methods, .. type.Methods.SelectMany(method => method.Parameters),
        .. type.Methods.Select(method => method.MethodReturnType), .. type.Interfaces, .. type.GenericParameters,
        .. type.Methods.SelectMany(method => method.GenericParameters),
    ];
}
