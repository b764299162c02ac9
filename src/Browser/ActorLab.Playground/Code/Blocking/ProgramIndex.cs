using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>What one walk over a program's syntax finds. Binding is slow in a browser, so only single nodes are bound, on demand.</summary>
internal sealed class ProgramIndex
{
    private readonly Dictionary<string, List<SimpleNameSyntax>> _uses = [];
    private readonly Dictionary<SyntaxTree, SemanticModel> _models = [];
    private readonly HashSet<SyntaxNode?> _neverAsync = [];
    private readonly HashSet<SyntaxNode?> _mayHaveRefLocals = [];
    private readonly List<string> _refStructs = ["Utf8JsonReader"];

    public ProgramIndex(CSharpCompilation compilation)
    {
        Compilation = compilation;
        foreach (var tree in compilation.SyntaxTrees)
        {
            foreach (var node in tree.GetRoot().DescendantNodes(node => node is not UsingDirectiveSyntax))
            {
                Note(node);
            }
        }

        var spans = _uses.Keys.Where(name => name.Contains("Span", StringComparison.Ordinal) && name != nameof(TimeSpan));
        _mayHaveRefLocals.UnionWith(spans.Concat(_refStructs).SelectMany(UsesOf).Select(FunctionAround));
        _neverAsync.UnionWith(UsesOf("await").Select(FunctionAround));
    }

    public CSharpCompilation Compilation { get; }

    public List<LockStatementSyntax> Locks { get; } = [];

    /// <summary>The nearest lambda, local function or member around a node. The file's root stands for top-level statements.</summary>
    public static SyntaxNode? FunctionAround(SyntaxNode node)
    {
        for (var around = node.Parent; around is not null; around = around.Parent)
        {
            switch (around)
            {
                case GlobalStatementSyntax:
                    return around.Parent;
                case AnonymousFunctionExpressionSyntax or LocalFunctionStatementSyntax or MemberDeclarationSyntax:
                    return around;
            }
        }

        return null;
    }

    public static SyntaxTokenList ModifiersOf(SyntaxNode node) => node switch
    {
        MemberDeclarationSyntax member => member.Modifiers,
        LocalFunctionStatementSyntax local => local.Modifiers,
        AnonymousFunctionExpressionSyntax lambda => lambda.Modifiers,
        _ => default,
    };

    /// <summary>A name with its qualifier: <c>a.B</c> for <c>B</c>.</summary>
    public static ExpressionSyntax Qualified(SimpleNameSyntax name) => name.Parent switch
    {
        MemberAccessExpressionSyntax member when member.Name == name => member,
        MemberBindingExpressionSyntax binding => binding,
        _ => name,
    };

    /// <summary>The call that has this expression as an argument, if any has.</summary>
    public static InvocationExpressionSyntax? CallTaking(SyntaxNode argument) =>
        argument.Parent is ArgumentSyntax { Parent.Parent: InvocationExpressionSyntax call } ? call : null;

    public static SimpleNameSyntax? NameOf(InvocationExpressionSyntax? call) => call?.Expression switch
    {
        MemberAccessExpressionSyntax member => member.Name,
        MemberBindingExpressionSyntax binding => binding.Name,
        var other => other as SimpleNameSyntax,
    };

    /// <summary>A type's name with its namespace, without type arguments. A nested type has the name of the outermost type.</summary>
    public static string FullNameOf(INamedTypeSymbol? type) => type switch
    {
        null => "",
        { ContainingType: { } outer } => FullNameOf(outer),
        _ => Qualify(type.ContainingNamespace, type.Name),
    };

    public List<SimpleNameSyntax> UsesOf(string name) => _uses.GetValueOrDefault(name) ?? [];

    /// <summary>Whether a synchronous function is an iterator, or already has the word <c>await</c> in it.</summary>
    public bool CanNeverBeAsync(SyntaxNode function) => _neverAsync.Contains(function);

    /// <summary>Whether a function's text hints at a local that cannot live across an await.</summary>
    public bool MayHaveRefLocals(SyntaxNode function) => _mayHaveRefLocals.Contains(function);

    public SemanticModel ModelOf(SyntaxNode node)
    {
        if (!_models.TryGetValue(node.SyntaxTree, out var model))
        {
            _models[node.SyntaxTree] = model = Compilation.GetSemanticModel(node.SyntaxTree);
        }

        return model;
    }

    public ISymbol? SymbolOf(SyntaxNode node) => ModelOf(node).GetSymbolInfo(node).Symbol;

    /// <returns>Null if the symbol is not a method of this program.</returns>
    public SyntaxNode? DeclarationOf(ISymbol? symbol) =>
        symbol is IMethodSymbol method && SymbolEqualityComparer.Default.Equals(method.ContainingAssembly, Compilation.Assembly)
            ? (method.ReducedFrom ?? method).OriginalDefinition.DeclaringSyntaxReferences.FirstOrDefault()?.GetSyntax()
            : null;

    private static string Qualify(INamespaceSymbol? space, string name) =>
        space is { IsGlobalNamespace: false } ? Qualify(space.ContainingNamespace, $"{space.Name}.{name}") : name;

    private void Note(SyntaxNode node)
    {
        switch (node)
        {
            case SimpleNameSyntax name:
                if (!_uses.TryGetValue(name.Identifier.ValueText, out var uses))
                {
                    _uses[name.Identifier.ValueText] = uses = [];
                }

                uses.Add(name);
                break;
            case LockStatementSyntax statement:
                Locks.Add(statement);
                break;
            case YieldStatementSyntax or AwaitExpressionSyntax:
                _neverAsync.Add(FunctionAround(node));
                break;
            case RefTypeSyntax or StackAllocArrayCreationExpressionSyntax or ImplicitStackAllocArrayCreationExpressionSyntax:
            case LiteralExpressionSyntax when node.IsKind(SyntaxKind.Utf8StringLiteralExpression):
                _mayHaveRefLocals.Add(FunctionAround(node));
                break;
            case StructDeclarationSyntax type when type.Modifiers.Any(SyntaxKind.RefKeyword):
                _refStructs.Add(type.Identifier.ValueText);
                break;
        }
    }
}
