using System.Text.Json.Nodes;
using System.Xml;
using System.Xml.Linq;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>Says what a name means: its signature, its overloads and its summary.</summary>
public static class Hovers
{
    private const int MaxSignatures = 7;
    private const int MaxSummaryLength = 800;

    private static readonly SymbolDisplayFormat Format = SymbolDisplayFormat.MinimallyQualifiedFormat;

    private static readonly SymbolDisplayFormat WithNamespace = SymbolDisplayFormat.CSharpErrorMessageFormat
        .AddKindOptions(SymbolDisplayKindOptions.IncludeTypeKeyword | SymbolDisplayKindOptions.IncludeNamespaceKeyword);

    public static JsonObject At(SemanticModel model, int position)
    {
        var token = model.SyntaxTree.GetRoot().FindToken(position);
        if (!token.Span.Contains(position) || token.Parent is not { } node
            || !(token.IsKind(SyntaxKind.IdentifierToken) || node is PredefinedTypeSyntax or ImplicitObjectCreationExpressionSyntax))
        {
            return [];
        }

        if (node.Parent is ObjectCreationExpressionSyntax creation)
        {
            node = creation;
        }

        var meaning = model.GetSymbolInfo(node);
        var symbol = meaning.Symbol ?? meaning.CandidateSymbols.FirstOrDefault() ?? model.GetDeclaredSymbol(node);
        var overloads = model.GetMemberGroup(node)
            .Where(other => !SymbolEqualityComparer.Default.Equals(DefinitionOf(other), symbol is null ? null : DefinitionOf(symbol)));
        return Of(symbol is null ? [] : [symbol, .. overloads]);
    }

    /// <summary>For a library's symbol it gives the assembly and the id, with which the page looks up the summary.</summary>
    /// <param name="symbols">The one that is meant, and then its overloads.</param>
    public static JsonObject Of(List<ISymbol> symbols)
    {
        if (symbols.Count == 0)
        {
            return [];
        }

        var definition = DefinitionOf(symbols[0]);
        var isOwn = !definition.DeclaringSyntaxReferences.IsEmpty;
        return new JsonObject
        {
            ["signatures"] = symbols.Take(MaxSignatures)
                .ToJson(symbol => symbol.ToDisplayString(symbol is INamespaceOrTypeSymbol ? WithNamespace : Format)),
            ["count"] = symbols.Count,
            ["summary"] = isOwn ? SummaryIn(definition.GetDocumentationCommentXml()) : null,
            ["assembly"] = isOwn ? null : definition.ContainingAssembly?.Name,
            ["id"] = isOwn ? null : definition.GetDocumentationCommentId(),
        };
    }

    /// <summary>The summary of a <c>member</c> of XML documentation, as plain text. Null if it has none.</summary>
    public static string? SummaryOf(XElement member)
    {
        var text = string.Concat(member.Element("summary")?.DescendantNodes().Select(TextOf) ?? []);
        var words = string.Join(' ', text.Split([' ', '\t', '\r', '\n'], StringSplitOptions.RemoveEmptyEntries));
        return words is "" or "TBD" ? null : SafeText.Shorten(words, MaxSummaryLength);
    }

    private static string? SummaryIn(string? xml)
    {
        try
        {
            return string.IsNullOrEmpty(xml) ? null : SummaryOf(XElement.Parse(xml, LoadOptions.PreserveWhitespace));
        }
        catch (XmlException)
        {
            return null; // The reader's comment is not well formed.
        }
    }

    /// <summary>A reference such as <c>M:Akka.Actor.Props.Create``1(System.Object[])</c> becomes its last name.</summary>
    private static string TextOf(XNode node) => node switch
    {
        XText text => text.Value,
        XElement { FirstNode: null, FirstAttribute: { Name.LocalName: "cref" } target } =>
            target.Value.Split('(')[0].Split('.', ':')[^1].Split('`')[0],
        XElement { FirstNode: null, FirstAttribute: { } name } => name.Value,
        XElement { Name.LocalName: "para" or "item" or "br" } => " ",
        _ => "",
    };

    private static ISymbol DefinitionOf(ISymbol symbol) => ((symbol as IMethodSymbol)?.ReducedFrom ?? symbol).OriginalDefinition;
}
