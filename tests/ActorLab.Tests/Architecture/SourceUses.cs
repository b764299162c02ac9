using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Architecture;

/// <summary>A name in one file that means a type or member of the lab.</summary>
/// <param name="File">Where it stands, as <c>project/folder/name.cs</c>.</param>
/// <param name="Within">The member that uses it; null outside of members.</param>
/// <param name="Used">What it means.</param>
internal sealed record SourceUse(string File, ISymbol? Within, ISymbol Used)
{
    /// <summary>The file that declares it; null if it is in another project. A partial record is where its parameters are.</summary>
    public string? DeclaredIn => Used.DeclaringSyntaxReferences
        .FirstOrDefault(part => part.GetSyntax() is TypeDeclarationSyntax { ParameterList: not null })?.SyntaxTree.FilePath
        ?? Used.Locations.FirstOrDefault()?.SourceTree?.FilePath;
}

/// <summary>
/// Who uses what, as the compiler resolves it. Namespaces say nothing about folders here, and compiled code has lost its constants and
/// does not say which file declares an interface.
/// </summary>
internal static class SourceUses
{
    private const string ImplicitUsings = """
        global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq;
        global using System.Net.Http; global using System.Threading; global using System.Threading.Tasks;
        """;

    private static readonly List<PortableExecutableReference> Assemblies =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileNameWithoutExtension(path) is not ("ActorLab.Tests" or "LanguageExt.Core"))
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    /// <summary>Compiles the files under their assembly's name, so that they see the internals of the layers below.</summary>
    public static IReadOnlyList<SourceUse> In(string assembly, IEnumerable<(string Path, string Text)> files)
    {
        var trees = files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path)).ToList();
        var references = Assemblies.Where(other => Path.GetFileNameWithoutExtension(other.FilePath) != assembly);
        var compilation = CSharpCompilation.Create(assembly, [.. trees, CSharpSyntaxTree.ParseText(ImplicitUsings)], references);
        return [.. trees.AsParallel().AsOrdered().SelectMany(tree => In(compilation.GetSemanticModel(tree)))];
    }

    private static IEnumerable<SourceUse> In(SemanticModel model) =>
        from name in model.SyntaxTree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
        let info = model.GetSymbolInfo(name)
        let used = (info.Symbol ?? info.CandidateSymbols.FirstOrDefault())?.OriginalDefinition
        where used is INamedTypeSymbol or IMethodSymbol or IPropertySymbol or IFieldSymbol or IEventSymbol
        where used.Locations is [{ IsInSource: true }, ..] || used.ContainingAssembly?.Name.StartsWith("ActorLab.") == true
        where used.ContainingType is not { IsTupleType: true }
        let member = name.FirstAncestorOrSelf<MemberDeclarationSyntax>()
        select new SourceUse(model.SyntaxTree.FilePath, member is null ? null : model.GetDeclaredSymbol(member), used);
}
