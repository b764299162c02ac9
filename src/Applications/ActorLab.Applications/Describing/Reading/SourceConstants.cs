using ActorLab.Workbench;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Applications;

/// <summary>Works out the strings and numbers of an AppHost that need no code to run.</summary>
internal sealed class SourceConstants
{
    /// <summary>Definitions may form a cycle, or double a text again and again.</summary>
    private const int MaxSteps = 200;

    private readonly ILookup<string, Assignment> _assignments;
    private readonly Func<ExpressionSyntax, string?> _ofResource;
    private int _steps;

    /// <param name="main">The AppHost's main file, whose variables count too if they are set once.</param>
    /// <param name="others">The further files, of which only constants and static fields count.</param>
    /// <param name="ofResource">The text of an expression that is a resource; null for any other.</param>
    public SourceConstants(SyntaxNode main, IEnumerable<SyntaxNode> others, Func<ExpressionSyntax, string?> ofResource)
    {
        _ofResource = ofResource;
        var constants = others.SelectMany(file => file.DescendantNodes()).OfType<FieldDeclarationSyntax>().Where(IsConstant);
        _assignments = constants.SelectMany(constant => constant.Declaration.Variables).Concat(main.DescendantNodes())
            .Select(AssignmentIn).OfType<Assignment>().ToLookup(assignment => assignment.Name);
    }

    /// <summary>The values that were used, and have a secret's name.</summary>
    public List<string> Secrets { get; } = [];

    /// <returns>Null if only running the code would tell.</returns>
    public string? TextOf(ExpressionSyntax? expression)
    {
        _steps = 0;
        return Evaluate(expression);
    }

    private static bool IsConstant(FieldDeclarationSyntax declaration) => declaration.Modifiers.Any(SyntaxKind.ConstKeyword)
        || (declaration.Modifiers.Any(SyntaxKind.StaticKeyword) && declaration.Modifiers.Any(SyntaxKind.ReadOnlyKeyword));

    private static Assignment? AssignmentIn(SyntaxNode node) => node switch
    {
        VariableDeclaratorSyntax { Initializer.Value: var value } variable => new(ScopeOf(node), variable.Identifier.Text, value),
        AssignmentExpressionSyntax set => Setting(set.Left, set.OperatorToken.Text == "=" ? set.Right : null),
        PrefixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Setting(step.Operand, null),
        PostfixUnaryExpressionSyntax { OperatorToken.Text: "++" or "--" } step => Setting(step.Operand, null),
        _ => null,
    };

    private static Assignment Setting(SyntaxNode target, ExpressionSyntax? value) =>
        new(ScopeOf(target), CallChains.LastNameIn(target), value);

    /// <summary>The classes around a node, such as <c>.Names.Web</c>.</summary>
    private static string ScopeOf(SyntaxNode node) =>
        string.Concat(node.Ancestors().OfType<TypeDeclarationSyntax>().Reverse().Select(type => $".{type.Identifier.Text}"));

    private static string? Joined(List<string?> parts) => parts.Contains(null) ? null : string.Concat(parts);

    /// <summary>Two numbers may be added, or joined as strings.</summary>
    private static string? Added(List<string?> sides) => sides.TrueForAll(side => long.TryParse(side, out _)) ? null : Joined(sides);

    private string? Evaluate(ExpressionSyntax? expression) => ++_steps > MaxSteps ? null : expression switch
    {
        null or { ContainsDiagnostics: true } => null,
        LiteralExpressionSyntax { Token.Value: string or int or long } literal => literal.Token.ValueText,
        BinaryExpressionSyntax { OperatorToken.Text: "+" } sum => Added([Evaluate(sum.Left), Evaluate(sum.Right)]),
        InterpolatedStringExpressionSyntax { StringEndToken.Text: "\"" } text => Joined([.. text.Contents.Select(Interpolated)]),
        InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.Text: "nameof" }, ArgumentList.Arguments: [var named] }
            => CallChains.LastNameIn(named),
        InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member, ArgumentList.Arguments: [] } =>
            member.Name.Identifier.Text switch
            {
                "ToString" => Evaluate(member.Expression),
                "ToLower" or "ToLowerInvariant" => Evaluate(member.Expression)?.ToLowerInvariant(),
                _ => _ofResource(expression),
            },
        _ => _ofResource(expression) ?? Named(expression),
    };

    private string? Interpolated(InterpolatedStringContentSyntax part) => part switch
    {
        InterpolatedStringTextSyntax text => text.TextToken.ValueText.Replace("{{", "{").Replace("}}", "}"),
        InterpolationSyntax { AlignmentClause: null, FormatClause: null } hole => Evaluate(hole.Expression),
        _ => null,
    };

    private string? Named(ExpressionSyntax expression)
    {
        if (!expression.DescendantNodesAndSelf().All(node => node is IdentifierNameSyntax or MemberAccessExpressionSyntax))
        {
            return null;
        }

        var name = CallChains.LastNameIn(expression);
        var path = $".{string.Concat(expression.DescendantTokens())}";
        var candidates = _assignments[name].ToList();
        var found = candidates.FindAll(candidate => candidate.Path == ScopeOf(expression) + path);
        if (found.Count == 0)
        {
            // The name may lack its outer classes, or have its namespace.
            found = candidates.FindAll(candidate => candidate.Path.EndsWith(path, StringComparison.Ordinal)
                || (candidate.Scope != "" && path.EndsWith(candidate.Path, StringComparison.Ordinal)));
        }

        var text = found is [var only] ? Evaluate(only.Value) : null;
        Secrets.AddRange(SecretParts.Of(name, text ?? ""));
        return text;
    }

    /// <summary>Sets a variable. Its value is null if it depends on the earlier one.</summary>
    private sealed record Assignment(string Scope, string Name, ExpressionSyntax? Value)
    {
        public string Path => $"{Scope}.{Name}";
    }
}
