using System.Text;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Text;

namespace ActorLab.Playground;

/// <summary>Text that takes the place of a span, which may be empty.</summary>
/// <param name="Span">The span in the original text.</param>
/// <param name="Text">The new text.</param>
/// <param name="Order">Sorts the edits at one position: closings from the inside, then openings from the outside, then the rest.</param>
internal sealed record SourceEdit(TextSpan Span, string Text, int Order = 0)
{
    private const int MaxDepth = 100_000;

    public static SourceEdit Replace(SyntaxNodeOrToken old, string text) => new(old.Span, text);

    public static SourceEdit After(SyntaxNode node, string text) => Around(node, "", text)[1];

    /// <param name="node">What is wrapped.</param>
    /// <param name="before">The opening text.</param>
    /// <param name="after">The closing text.</param>
    /// <param name="owner">The node whose depth orders this among other text that wraps the same node.</param>
    public static SourceEdit[] Around(SyntaxNode node, string before, string after, SyntaxNode? owner = null)
    {
        var depth = (owner ?? node).Ancestors().Count();
        return [new(new(node.SpanStart, 0), before, depth - MaxDepth), new(new(node.Span.End, 0), after, -depth - MaxDepth)];
    }

    /// <summary>The same edit, but one that gives way to another edit of its span.</summary>
    public SourceEdit AsFallback() => this with { Order = 1 };
}

/// <summary>The edits to a program's files. Every line of the result has the number that it had for the reader.</summary>
internal sealed class SourceEdits
{
    private readonly Dictionary<SyntaxTree, HashSet<SourceEdit>> _edits = [];

    public IReadOnlyCollection<SyntaxTree> Trees => _edits.Keys;

    public void Add(SyntaxTree tree, IEnumerable<SourceEdit> edits)
    {
        _edits.TryAdd(tree, []);
        _edits[tree].UnionWith(edits);
    }

    /// <summary>Adds a copy after a declaration. The copy has the edits made so far inside the declaration, and its own.</summary>
    public void AddCopy(SyntaxNode declaration, IEnumerable<SourceEdit> own)
    {
        var tree = declaration.SyntaxTree;
        var start = declaration.ChildNodesAndTokens().First(child => !child.IsKind(SyntaxKind.AttributeList)).SpanStart;
        var span = TextSpan.FromBounds(start, declaration.Span.End);
        var inner = _edits.GetValueOrDefault(tree, []).Where(edit => edit.Span.Start > span.Start && edit.Span.Start < span.End);
        var copy = Apply(tree.GetText(), span, [.. inner, .. own, .. WithoutDirectives(declaration, span)]);
        Add(tree, [SourceEdit.After(declaration, LineDirective(tree, span.Start) + copy + LineDirective(tree, span.End))]);
    }

    public string TextOf(SyntaxTree tree) => Apply(tree.GetText(), new TextSpan(0, tree.Length), _edits[tree]);

    /// <summary>An <c>#if</c> or <c>#region</c> may end outside the declaration, and a copy of it would then have no end.</summary>
    private static IEnumerable<SourceEdit> WithoutDirectives(SyntaxNode declaration, TextSpan span) => declaration
        .DescendantTrivia(node => node.ContainsDirectives)
        .Where(trivia => trivia.IsDirective || trivia.IsKind(SyntaxKind.DisabledTextTrivia))
        .Where(trivia => !trivia.IsKind(SyntaxKind.LineDirectiveTrivia) && span.Contains(trivia.FullSpan))
        .Select(trivia => new SourceEdit(trivia.FullSpan, ""));

    private static string LineDirective(SyntaxTree tree, int position)
    {
        var place = tree.GetMappedLineSpan(new TextSpan(position, 0));
        var file = place.HasMappedPath ? $" \"{place.Path}\"" : "";
        return $"\n#line {place.StartLinePosition.Line + 1}{file}\n";
    }

    private static string Apply(SourceText text, TextSpan span, IEnumerable<SourceEdit> edits)
    {
        var result = new StringBuilder();
        var done = span.Start;
        foreach (var edit in edits.OrderBy(edit => edit.Span.Start).ThenBy(edit => edit.Order))
        {
            if (edit.Span.Start >= done)
            {
                result.Append(text.ToString(TextSpan.FromBounds(done, edit.Span.Start))).Append(edit.Text);
                result.Append('\n', text.ToString(edit.Span).AsSpan().Count('\n'));
                done = edit.Span.End;
            }
        }

        return result.Append(text.ToString(TextSpan.FromBounds(done, span.End))).ToString();
    }
}
