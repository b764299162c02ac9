using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Architecture;

/// <summary>A name in one file that means a type or member.</summary>
/// <param name="File">Where it stands, as <c>project/folder/name.cs</c>.</param>
/// <param name="Used">What it means.</param>
internal sealed record SourceUse(string File, ISymbol Used)
{
    public static string FolderOf(string file) => string.Join('/', file.Split('/').Take(2));

    /// <summary>The file that declares it; null if it is in another project. A partial record is where its parameters are.</summary>
    public string? DeclaredIn => Used.DeclaringSyntaxReferences
        .FirstOrDefault(part => part.GetSyntax() is TypeDeclarationSyntax { ParameterList: not null })?.SyntaxTree.FilePath
        ?? Used.Locations.FirstOrDefault()?.SourceTree?.FilePath;
}

/// <summary>
/// Who uses what, as the compiler resolves it. Namespaces say nothing about folders here, and compiled code has lost its constants and
/// does not say which file declares an interface. Resolving every name would take minutes, so names are picked by their spelling first.
/// </summary>
internal sealed class SourceUses
{
    private const string ImplicitUsings = """
        global using System; global using System.Collections.Generic; global using System.IO; global using System.Linq;
        global using System.Net.Http; global using System.Threading; global using System.Threading.Tasks;
        """;

    private static readonly List<PortableExecutableReference> Assemblies =
    [
        .. ((string)AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")!).Split(Path.PathSeparator)
            .Where(path => Path.GetFileNameWithoutExtension(path) is not ("ActorLab.Architecture.Tests" or "LanguageExt.Core"))
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    /// <summary>A model remembers the methods that it has bound, and a new one would bind each again.</summary>
    private readonly Dictionary<SyntaxTree, SemanticModel> _models;
    private readonly ILookup<string, SimpleNameSyntax> _names;
    private readonly List<MemberDeclarationSyntax> _declarations;

    /// <summary>Compiles the files against all other assemblies.</summary>
    public SourceUses(string assembly, IEnumerable<(string Path, string Text)> files)
    {
        var trees = files.Select(file => CSharpSyntaxTree.ParseText(file.Text, path: file.Path)).ToList();
        var references = Assemblies.Where(other => Path.GetFileNameWithoutExtension(other.FilePath) != assembly);
        var compilation = CSharpCompilation.Create(assembly, [.. trees, CSharpSyntaxTree.ParseText(ImplicitUsings)], references);
        _models = trees.ToDictionary(tree => tree, tree => compilation.GetSemanticModel(tree));
        var nodes = trees.SelectMany(tree => tree.GetRoot().DescendantNodes()).ToList();
        _names = nodes.OfType<SimpleNameSyntax>().ToLookup(name => name.Identifier.Text);
        _declarations = [.. nodes.OfType<MemberDeclarationSyntax>()];
    }

    /// <summary>
    /// For each pair of folders, the uses that one makes of the other's types and extension members, resolved as they are read. Other
    /// members add no cycle, because they are reached through something that names their type.
    /// </summary>
    public IEnumerable<(string From, string To, IEnumerable<SourceUse> Uses)> BetweenFolders() =>
        from declaration in _declarations
        from name in SpellingsOf(declaration).SelectMany(spelling => _names[spelling])
        group name by (From: SourceUse.FolderOf(name.SyntaxTree.FilePath), To: SourceUse.FolderOf(declaration.SyntaxTree.FilePath))
        into pair
        where pair.Key.From != pair.Key.To
        let signaturesFirst = pair.Distinct().OrderBy(name => name.Ancestors().Count(node => node is ExpressionSyntax or StatementSyntax))
        let uses = Resolve(signaturesFirst).Where(use => use.DeclaredIn is { } file && SourceUse.FolderOf(file) == pair.Key.To)
        select (pair.Key.From, pair.Key.To, uses);

    private static string[] SpellingsOf(MemberDeclarationSyntax declaration) => declaration switch
    {
        MethodDeclarationSyntax { ParameterList.Parameters: [var first, ..] } method when first.Modifiers.Any(SyntaxKind.ThisKeyword) =>
            [method.Identifier.Text],
        MethodDeclarationSyntax { Parent: ExtensionBlockDeclarationSyntax } method => [method.Identifier.Text],
        PropertyDeclarationSyntax { Parent: ExtensionBlockDeclarationSyntax } property => [property.Identifier.Text],
        { Parent: TypeDeclarationSyntax } => [],
        BaseTypeDeclarationSyntax { Identifier.Text: var type } => [type, type.Replace("Attribute", "", StringComparison.Ordinal)],
        DelegateDeclarationSyntax type => [type.Identifier.Text],
        _ => [],
    };

    private IEnumerable<SourceUse> Resolve(IEnumerable<SimpleNameSyntax> names) =>
        from name in names
        let model = _models[name.SyntaxTree]
        let info = model.GetSymbolInfo(name)
        let used = (info.Symbol ?? info.CandidateSymbols.FirstOrDefault())?.OriginalDefinition
        where used is INamedTypeSymbol or IMethodSymbol or IPropertySymbol or IFieldSymbol or IEventSymbol
        select new SourceUse(model.SyntaxTree.FilePath, used);
}
