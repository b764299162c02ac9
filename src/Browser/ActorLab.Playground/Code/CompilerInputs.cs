using ActorLab.Seeded;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;
using Microsoft.CodeAnalysis.Emit;

namespace ActorLab.Playground;

/// <summary>Keeps parsed files and opened libraries from one compilation to the next, because a browser reads both slowly.</summary>
/// <param name="read">Gives the bytes of an assembly, by name.</param>
public sealed class CompilerInputs(Func<string, byte[]> read)
{
    private const int MaxErrors = 50;

    private static readonly CSharpParseOptions Language =
        new CSharpParseOptions(LanguageVersion.Latest).WithFeatures([new("FileBasedProgram", "true")]);

    private readonly Dictionary<string, MetadataReference> _references = [];
    private readonly Dictionary<string, (string Text, SyntaxTree Tree)> _trees = [];

    /// <returns>The assembly with its symbols embedded, or else the first errors.</returns>
    public static (byte[]? Image, List<Diagnostic> Errors) Emit(Compilation compilation, IEnumerable<ResourceDescription> resources)
    {
        using var image = new MemoryStream();
        var result = compilation.Emit(
            image, manifestResources: resources, options: new EmitOptions(debugInformationFormat: DebugInformationFormat.Embedded));
        return result.Success
            ? (image.ToArray(), [])
            : (null, [.. result.Diagnostics.Where(diagnostic => diagnostic.Severity == DiagnosticSeverity.Error).Take(MaxErrors)]);
    }

    /// <param name="name">Of an assembly.</param>
    /// <param name="replaced">Its classes of extensions that are compiled again: see <see cref="ExtensionClasses"/>.</param>
    public MetadataReference ReferenceTo(string name, Set<string> replaced = default)
    {
        var key = $"{name} {replaced}";
        if (!_references.TryGetValue(key, out var reference))
        {
            var image = name == "ActorLab.Agent" ? PublicApi.Restrict(read(name))
                : replaced.IsEmpty ? read(name)
                : ExtensionClasses.MovedAside(read(name), replaced);
            _references[key] = reference = MetadataReference.CreateFromImage(image);
        }

        return reference;
    }

    /// <param name="path">What errors and symbols call the file.</param>
    /// <param name="text">Its contents.</param>
    /// <param name="symbols">Those that are defined for <c>#if</c>.</param>
    public SyntaxTree TreeOf(string path, string text, params string[] symbols)
    {
        var key = $"{path} {string.Join(' ', symbols)}";
        if (!_trees.TryGetValue(key, out var known) || known.Text != text)
        {
            // For a tree with a path, the compiler would wait for another thread to hash its text.
            var language = Language.WithPreprocessorSymbols(symbols);
            var tree = CSharpSyntaxTree.ParseText($"#line 1 \"{path}\"\n{text}", language, encoding: System.Text.Encoding.UTF8);
            if (text.Contains("[MemoryPack", StringComparison.Ordinal))
            {
                tree = tree.WithRootAndOptions(WithoutMemoryPack(tree.GetRoot()), language);
            }

            _trees[key] = known = (text, tree);
        }

        return known.Tree;
    }

    /// <summary>MemoryPack's generator does not run here. A record without its attributes gets a codec that the lab derives.</summary>
    private static SyntaxNode WithoutMemoryPack(SyntaxNode root) => root.RemoveNodes(
        root.DescendantNodes(node => node is not StatementSyntax).OfType<AttributeListSyntax>()
            .Where(list => list.Attributes is not [{ Name: IdentifierNameSyntax { Identifier.Text: "MemoryPackUnion" } }])
            .Where(list => list.Attributes.All(attribute => $"{attribute.Name}".StartsWith("MemoryPack", StringComparison.Ordinal))),
        SyntaxRemoveOptions.KeepExteriorTrivia)!;
}
