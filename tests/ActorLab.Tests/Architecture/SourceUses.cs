using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Architecture;

/// <summary>A name in one file that means a type or member of the same sources.</summary>
/// <param name="File">Where it stands, as <c>project/folder/name.cs</c>.</param>
/// <param name="Within">The member that uses it; null outside of members.</param>
/// <param name="Used">What it means.</param>
internal sealed record SourceUse(string File, ISymbol? Within, ISymbol Used)
{
    public string DeclaredIn => Used.Locations[0].SourceTree!.FilePath;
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

    /// <summary>Compiles the files as one assembly, the lab's, which sees the internals of the layers below.</summary>
    /// <param name="files">Paths and texts.</param>
    /// <param name="replaced">The assemblies that these files are the sources of.</param>
    public static IReadOnlyList<SourceUse> In(IEnumerable<(string Path, string Text)> files, params string[] replaced)
    {
        var trees = files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path)).ToList();
        var references = ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => !replaced.Append("ActorLab.Tests").Append("LanguageExt.Core").Contains(Path.GetFileNameWithoutExtension(path)))
            .Select(path => MetadataReference.CreateFromFile(path));
        var compilation = CSharpCompilation.Create("lab", [.. trees, CSharpSyntaxTree.ParseText(ImplicitUsings)], references);
        return [.. trees.AsParallel().AsOrdered().SelectMany(tree => In(compilation.GetSemanticModel(tree)))];
    }

    private static IEnumerable<SourceUse> In(SemanticModel model) =>
        from name in model.SyntaxTree.GetRoot().DescendantNodes().OfType<SimpleNameSyntax>()
        let info = model.GetSymbolInfo(name)
        let used = (info.Symbol ?? info.CandidateSymbols.FirstOrDefault())?.OriginalDefinition
        where used is INamedTypeSymbol or IMethodSymbol or IPropertySymbol or IFieldSymbol or IEventSymbol
        where used.Locations is [{ IsInSource: true }, ..] && used.ContainingType is not { IsTupleType: true }
        let member = name.FirstAncestorOrSelf<MemberDeclarationSyntax>()
        select new SourceUse(model.SyntaxTree.FilePath, member is null ? null : model.GetDeclaredSymbol(member), used);
}
