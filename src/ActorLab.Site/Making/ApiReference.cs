using System.Text.Json.Nodes;
using ActorLab.Playground;
using ActorLab.Seeded;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Site;

/// <summary>What users see of the lab's assemblies: reference assemblies for the packages, and signatures for the manual.</summary>
internal static class ApiReference
{
    private static readonly SymbolDisplayFormat Signature = new(
        typeQualificationStyle: SymbolDisplayTypeQualificationStyle.NameAndContainingTypes,
        genericsOptions: SymbolDisplayGenericsOptions.IncludeTypeParameters,
        memberOptions: SymbolDisplayMemberOptions.IncludeModifiers | SymbolDisplayMemberOptions.IncludeType
            | SymbolDisplayMemberOptions.IncludeParameters,
        parameterOptions: SymbolDisplayFormat.MinimallyQualifiedFormat.ParameterOptions
            | SymbolDisplayParameterOptions.IncludeExtensionThis,
        propertyStyle: SymbolDisplayPropertyStyle.ShowReadWriteDescriptor,
        miscellaneousOptions: SymbolDisplayFormat.MinimallyQualifiedFormat.MiscellaneousOptions);

    private static readonly string[] OfEveryRecord =
        ["Equals", "GetHashCode", "ToString", "PrintMembers", "Deconstruct", "EqualityContract", "op_Equality", "op_Inequality"];

    private static readonly string[] OfMemoryPack = ["RegisterFormatter", "Serialize", "Deserialize"];

    /// <summary>Writes a copy of each assembly that has only the <see cref="PublicApi"/>, and <c>api.json</c> with its types.</summary>
    public static void Write(string folder, string[] assemblies)
    {
        Directory.CreateDirectory(folder);
        var restricted = assemblies.Select(path => Restrict(path, Path.Combine(folder, Path.GetFileName(path)))).ToList();
        var framework = Directory.GetFiles(Path.GetDirectoryName(typeof(object).Assembly.Location)!, "System.*.dll");
        var compilation = CSharpCompilation.Create("api").AddReferences(restricted)
            .AddReferences(framework.Select(path => MetadataReference.CreateFromFile(path)));
        var libraries = restricted.Select(compilation.GetAssemblyOrModuleSymbol).Cast<IAssemblySymbol>();
        var types = libraries.SelectMany(library => TypesIn(library.GlobalNamespace));
        File.WriteAllText(Path.Combine(folder, "api.json"), types.ToJson(Describe).ToJsonString());
    }

    private static MetadataReference Restrict(string from, string to)
    {
        var image = PublicApi.Restrict(File.ReadAllBytes(from));
        File.WriteAllBytes(to, image);
        return MetadataReference.CreateFromImage(image);
    }

    private static IEnumerable<INamedTypeSymbol> TypesIn(INamespaceOrTypeSymbol parent) => parent.GetMembers().SelectMany(member =>
        member switch
        {
            INamespaceSymbol inner => TypesIn(inner),
            INamedTypeSymbol { DeclaredAccessibility: Accessibility.Public, CanBeReferencedByName: true } type =>
                TypesIn(type).Prepend(type),
            _ => [],
        });

    private static JsonObject Describe(INamedTypeSymbol type) => new()
    {
        ["namespace"] = type.ContainingNamespace.ToDisplayString(),
        ["title"] = type.ToDisplayString()[(type.ContainingNamespace.ToDisplayString().Length + 1)..],
        ["id"] = type.GetDocumentationCommentId(),
        ["members"] = type.GetMembers().Where(IsShown).ToJson(member => new JsonObject
        {
            ["id"] = member.GetDocumentationCommentId(),
            ["signature"] = member.ToDisplayString(Signature),
        }),
    };

    private static bool IsShown(ISymbol member) =>
        member is { DeclaredAccessibility: Accessibility.Public or Accessibility.Protected, IsImplicitlyDeclared: false }
            and not (INamedTypeSymbol or IMethodSymbol { AssociatedSymbol: not null })
            and not IMethodSymbol { MethodKind: MethodKind.Constructor, Parameters: [{ Name: "original" }] } // a record's copy
        && !member.Name.StartsWith('<') && !OfEveryRecord.Contains(member.Name) && !OfMemoryPack.Contains(member.Name);
}
