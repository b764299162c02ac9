using System.Text.Json.Nodes;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>The names that can stand at one place in a file. The editor filters them by what has been typed.</summary>
/// <param name="model">Of the file.</param>
/// <param name="position">Where the word starts.</param>
internal sealed class Completions(SemanticModel model, int position)
{
    private static readonly string Keywords =
        string.Join(' ', SyntaxFacts.GetKeywordKinds().Select(SyntaxFacts.GetText).Where(word => word[0] != '_').Union(["var", "dynamic"]));

    private readonly SyntaxToken _token = model.SyntaxTree.GetRoot().FindToken(position);

    private SyntaxToken Previous => _token.SpanStart < position ? _token : _token.GetPreviousToken();

    /// <summary>What stands before the dot, if the word follows one.</summary>
    private ExpressionSyntax? Receiver => !Previous.IsKind(SyntaxKind.DotToken) ? null : Previous.Parent switch
    {
        MemberAccessExpressionSyntax access => access.Expression,
        QualifiedNameSyntax name => name.Left,
        MemberBindingExpressionSyntax binding => binding.Ancestors().OfType<ConditionalAccessExpressionSyntax>()
            .First(access => access.OperatorToken.Span.End <= binding.SpanStart).Expression,
        _ => null,
    };

    /// <summary>The object whose members are set, if the word begins an assignment in <c>new T { … }</c> or <c>with { … }</c>.</summary>
    private SyntaxNode? Initialized => Previous.Kind() is SyntaxKind.OpenBraceToken or SyntaxKind.CommaToken
        && Previous.Parent?.Kind() is SyntaxKind.ObjectInitializerExpression or SyntaxKind.WithInitializerExpression
            ? Previous.Parent.Parent
            : null;

    /// <summary>In a comment, a literal, or the name of something that is being declared.</summary>
    private bool IsFreeText => IsInComment || (_token.SpanStart < position && position < _token.Span.End)
        || (Previous.IsKind(SyntaxKind.DotToken) && Receiver is null)
        || (_token.SpanStart == position && _token.IsKind(SyntaxKind.IdentifierToken) && _token.Parent
            is VariableDeclaratorSyntax or ParameterSyntax or SingleVariableDesignationSyntax or ForEachStatementSyntax
            or BaseTypeDeclarationSyntax or PropertyDeclarationSyntax or EnumMemberDeclarationSyntax);

    private bool IsInComment => model.SyntaxTree.GetRoot().FindTrivia(position - 1).Kind()
        is not (SyntaxKind.None or SyntaxKind.WhitespaceTrivia or SyntaxKind.EndOfLineTrivia or SyntaxKind.SkippedTokensTrivia
            or SyntaxKind.LineDirectiveTrivia);

    /// <summary>By Monaco's name for their kind, the names with spaces between them. Thousands of JSON objects would be slow.</summary>
    /// <param name="libraries">Their names are offered as namespaces, because a library is only opened when the source names it.</param>
    public JsonObject ToJson(string[] libraries)
    {
        if (IsFreeText)
        {
            return [];
        }

        var names = new Dictionary<string, HashSet<string>> { ["Module"] = [] };
        foreach (var symbol in Symbols(name: null))
        {
            var kind = KindOf(symbol);
            if (!names.TryGetValue(kind, out var ofKind))
            {
                names[kind] = ofKind = [];
            }

            ofKind.Add(symbol.Name);
        }

        if (Receiver?.FirstAncestorOrSelf<UsingDirectiveSyntax>() is not null)
        {
            var start = $"{Receiver}.";
            names["Module"].UnionWith(libraries.Where(library => library.StartsWith(start, StringComparison.Ordinal))
                .Select(library => library[start.Length..].Split('.')[0]));
        }

        if (Receiver is null && Initialized is null)
        {
            names["Keyword"] = [Keywords];
        }

        var lists = names.Select(kind => KeyValuePair.Create(kind.Key, (JsonNode?)string.Join(' ', kind.Value)));
        return new JsonObject { ["names"] = new JsonObject(lists) };
    }

    /// <param name="name">Null for all.</param>
    public IEnumerable<ISymbol> Symbols(string? name)
    {
        if (Receiver is { } receiver)
        {
            return MembersOf(receiver, name).Where(symbol => symbol.CanBeReferencedByName);
        }

        if (Initialized is { } created && model.GetTypeInfo(created).Type is { } type)
        {
            return model.LookupSymbols(position, type, name).Where(symbol => symbol is { IsStatic: false, CanBeReferencedByName: true }
                and (IPropertySymbol { IsReadOnly: false } or IFieldSymbol { IsReadOnly: false }));
        }

        // These namespaces are seen only because the compiler is given the runtime's own assemblies, not reference assemblies.
        return model.LookupSymbols(position, name: name).Where(symbol => symbol.CanBeReferencedByName)
            .Where(symbol => symbol is not INamespaceSymbol { Name: "FxResources" or "Internal" or "Mono", DeclaringSyntaxReferences: [] });
    }

    private static string KindOf(ISymbol symbol) => symbol.Kind switch
    {
        SymbolKind.Namespace => "Module",
        SymbolKind.NamedType or SymbolKind.Alias or SymbolKind.TypeParameter => "Class",
        SymbolKind.Method => "Method",
        SymbolKind.Property => "Property",
        SymbolKind.Field => "Field",
        SymbolKind.Event => "Event",
        _ => "Variable",
    };

    private IEnumerable<ISymbol> MembersOf(ExpressionSyntax receiver, string? name)
    {
        var dot = Previous.SpanStart;
        var (symbol, type) = (model.GetSymbolInfo(receiver).Symbol, model.GetTypeInfo(receiver).Type);
        if (symbol is null && receiver.Parent is QualifiedNameSyntax)
        {
            // With the statement on the next line, "system." reads as the type of a declaration.
            var expression = SyntaxFactory.ParseExpression(receiver.ToString());
            symbol = model.GetSpeculativeSymbolInfo(dot, expression, SpeculativeBindingOption.BindAsExpression).Symbol;
            type = model.GetSpeculativeTypeInfo(dot, expression, SpeculativeBindingOption.BindAsExpression).Type;
        }

        if (symbol is INamespaceOrTypeSymbol container)
        {
            return model.LookupStaticMembers(dot, container, name);
        }

        if (receiver is BaseExpressionSyntax && type is { TypeKind: not TypeKind.Error })
        {
            return model.LookupBaseMembers(dot, name);
        }

        if (Previous.Parent is MemberBindingExpressionSyntax
            && type is INamedTypeSymbol { OriginalDefinition.SpecialType: SpecialType.System_Nullable_T } nullable)
        {
            type = nullable.TypeArguments[0];
        }

        return type is null or { TypeKind: TypeKind.Error or TypeKind.Pointer } ? []
            : model.LookupSymbols(dot, type, name, includeReducedExtensionMethods: true)
                .Where(member => member is { IsStatic: false } and not ITypeSymbol);
    }
}
