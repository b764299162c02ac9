using System.Runtime.CompilerServices;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>The file that the editor asks about, in the compilation that Run would use.</summary>
internal sealed class OpenFile(SemanticModel model, bool hasNullable)
{
    private const int WarningLevel = 4;

    /// <summary>These say that a changed algorithm hides the lab's own types, and that Akka.NET was built for an older .NET.</summary>
    private static readonly string[] Irrelevant = ["CS0436", "CS1701", "CS1702"];

    /// <summary>A model keeps what it has bound, so the questions about one version of a text share it.</summary>
    private static readonly ConditionalWeakTable<Compilation, Dictionary<SyntaxTree, SemanticModel>> Models = [];

    public SemanticModel Model => model;

    /// <returns>Null if the file is not compiled, like those of a project of tests.</returns>
    /// <exception cref="BadInput">The files are not a program.</exception>
    public static OpenFile? Of(Compiler compiler, CodeKind kind, Dictionary<string, string> files, IEnumerable<string> changed, string path)
    {
        if (kind != CodeKind.Program)
        {
            return In(compiler.CompilationOf(kind, files, changed.Append(path)), path, hasNullable: false);
        }

        var (project, compilation) = compiler.Programs.CompilationsOf(files).Find(pair => pair.Project.Sources.Contains(path));
        return project is null ? null : In(compilation, path, project.HasNullable);
    }

    /// <summary>Only compiling the whole program shows whether such an error is the reader's, because that tries all libraries.</summary>
    public static bool MayLackLibrary(Diagnostic diagnostic) => diagnostic.Id is "CS0012" or "CS1069"
        || (diagnostic is { Id: "CS0234" or "CS0246", Location: { SourceTree: { } tree } place }
            && tree.GetRoot().FindNode(place.SourceSpan).FirstAncestorOrSelf<UsingDirectiveSyntax>() is not null);

    /// <summary>Lines and columns count from 1. The tree has one more line at its top, which names the file.</summary>
    public int PositionOf(int line, int column)
    {
        var lines = model.SyntaxTree.GetText().Lines;
        var span = lines[Math.Min(line, lines.Count - 1)].Span;
        return span.Start + Math.Clamp(column - 1, 0, span.Length);
    }

    /// <summary>The compiler's errors, and then its warnings.</summary>
    public List<Diagnostic> Diagnostics()
    {
        var compilation = (CSharpCompilation)model.Compilation;
        var options = compilation.Options.WithWarningLevel(WarningLevel)
            .WithNullableContextOptions(hasNullable ? NullableContextOptions.Enable : NullableContextOptions.Annotations);
        return
        [
            .. compilation.WithOptions(options).GetSemanticModel(model.SyntaxTree).GetDiagnostics()
                .Where(diagnostic => diagnostic is { Severity: >= DiagnosticSeverity.Warning, IsSuppressed: false })
                .Where(diagnostic => !Irrelevant.Contains(diagnostic.Id))
                .OrderByDescending(diagnostic => diagnostic.Severity).ThenBy(diagnostic => diagnostic.Location.SourceSpan.Start),
        ];
    }

    private static OpenFile? In(CSharpCompilation compilation, string path, bool hasNullable)
    {
        if (compilation.SyntaxTrees.LastOrDefault(tree => PathOf(tree) == path) is not { } found)
        {
            return null;
        }

        var models = Models.GetOrCreateValue(compilation);
        if (!models.TryGetValue(found, out var model))
        {
            models[found] = model = compilation.GetSemanticModel(found);
        }

        return new OpenFile(model, hasNullable);
    }

    private static string? PathOf(SyntaxTree tree) =>
        (tree.GetCompilationUnitRoot().GetFirstDirective() as LineDirectiveTriviaSyntax)?.File.ValueText;
}
