using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;

namespace ActorLab.Tests.Lab;

/// <summary>One small change to a correct solution.</summary>
/// <param name="Node">The code that is replaced.</param>
/// <param name="Replacement">The code that takes its place.</param>
/// <param name="Description">The change in a few words.</param>
internal sealed record Mutation(SyntaxNode Node, string Replacement, string Description)
{
    public Mutation(SyntaxNode node, string replacement)
        : this(node, replacement, $"{node} => {replacement}")
    {
    }

    /// <summary>The line, the column and the description. It is unique within a solution.</summary>
    public string Name
    {
        get
        {
            var start = Node.GetLocation().GetLineSpan().StartLinePosition;
            return $"{start.Line + 1}:{start.Character + 1} {Regex.Replace(Description, @"\s+", " ")}";
        }
    }

    /// <summary>The text of a declaration, with the change if it lies there.</summary>
    public string ApplyTo(SyntaxNode declaration)
    {
        var text = declaration.ToString();
        var start = Node.SpanStart - declaration.SpanStart;
        return declaration.Contains(Node) ? text.Remove(start, Node.Span.Length).Insert(start, Replacement) : text;
    }
}
