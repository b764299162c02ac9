using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Lab;

/// <summary>The rules by which solutions are derived. Each is applied wherever it fits, and none knows a task.</summary>
internal static class Mutations
{
    /// <summary>Some of them do not compile, such as a negated pattern whose variable is then read.</summary>
    public static IEnumerable<Mutation> Of(SemanticModel model) => model.SyntaxTree.GetRoot().DescendantNodes()
        .SelectMany(node => (Mutation[])
        [
            .. Conditions(node), .. Comparisons(node), .. Operands(node), .. Omissions(node), .. Repeats(node),
            .. KeptFields(node, model), .. LostInACrash(node, model),
        ]);

    /// <summary>Each condition, and each part of one, is negated, always true, and always false.</summary>
    private static IEnumerable<Mutation> Conditions(SyntaxNode node)
    {
        if (IsCondition(node))
        {
            // The condition stays in the code, because it may declare variables.
            yield return new(node, $"!({node})", $"{node} => negated");
            yield return new(node, $"(({node}) || true)", $"{node} => true");
            yield return new(node, $"(({node}) && false)", $"{node} => false");
        }
        else if (node is SubpatternSyntax { Pattern: ConstantPatternSyntax constant })
        {
            yield return new(constant, $"not {constant}", $"{node} => negated");
            yield return new(constant, "_", $"{node} => any value");
        }
    }

    private static bool IsCondition(SyntaxNode node) => Comparisons(node).Any() || node.Parent switch
    {
        IfStatementSyntax branch => branch.Condition == node,
        ConditionalExpressionSyntax choice => choice.Condition == node,
        WhenClauseSyntax or BinaryExpressionSyntax { OperatorToken.Text: "&&" or "||" } => true,
        _ => false,
    };

    /// <summary>The boundary of each comparison moves by one in both directions. An equality also opens to each side.</summary>
    private static IEnumerable<Mutation> Comparisons(SyntaxNode node)
    {
        if (node is not BinaryExpressionSyntax { Left: var left, Right: var right } comparison)
        {
            return [];
        }

        string[] shifted = comparison.OperatorToken.Text switch
        {
            "<" => [$"<= {right}", $"< {right} - 1"],
            "<=" => [$"< {right}", $"<= {right} + 1"],
            ">" => [$">= {right}", $"> {right} + 1"],
            ">=" => [$"> {right}", $">= {right} - 1"],
            "==" => [$"<= {right}", $">= {right}", $"== {right} - 1", $"== {right} + 1"],
            "!=" => [$"< {right}", $"> {right}", $"!= {right} - 1", $"!= {right} + 1"],
            _ => [],
        };
        return shifted.Select(rest => new Mutation(node, $"{left} {rest}", $"{node} => {rest}"));
    }

    /// <summary>A sum loses its last term. A maximum and a <c>??</c>, which hide a condition, always take the same side.</summary>
    private static IEnumerable<Mutation> Operands(SyntaxNode node) => node switch
    {
        BinaryExpressionSyntax { OperatorToken.Text: "+" or "-" } sum =>
            [new(node, $"{sum.Left}", $"without {sum.OperatorToken} {sum.Right}")],
        BinaryExpressionSyntax { OperatorToken.Text: "??" } choice => [new(node, $"{choice.Left}"), new(node, $"{choice.Right}")],
        InvocationExpressionSyntax call when $"{call.Expression}" == "Math.Max" =>
            call.ArgumentList.Arguments.Select(argument => new Mutation(node, $"{argument}")),
        _ => [],
    };

    /// <summary>Each assignment is left out, and so is each message, answer, and start or end of a timer.</summary>
    private static IEnumerable<Mutation> Omissions(SyntaxNode node) => node switch
    {
        ExpressionStatementSyntax statement => [new(node, "{ }", $"without {statement.Expression}")],
        WithExpressionSyntax { Initializer: var fields } => fields.Expressions.Select(field =>
            new Mutation(fields, $"{{ {string.Join(", ", fields.Expressions.Where(other => other != field))} }}", $"without {field}")),
        _ => [],
    };

    /// <summary>A set of nodes becomes a list, so that a node whose message arrives twice counts twice.</summary>
    private static IEnumerable<Mutation> Repeats(SyntaxNode node) =>
        node is ParameterSyntax { Type: { } type } && $"{type}" == "Set<Address>" ? [new(type, "Seq<Address>")] : [];

    /// <summary>A handler that constructs a new state or disk assigns all of its fields. Each keeps its old value instead.</summary>
    private static IEnumerable<Mutation> KeptFields(SyntaxNode node, SemanticModel model)
    {
        if (node is not BaseObjectCreationExpressionSyntax { ArgumentList.Arguments: var arguments }
            || model.GetSymbolInfo(node).Symbol is not IMethodSymbol constructor
            || model.LookupSymbols(node.SpanStart, name: "state") is not [IParameterSymbol state])
        {
            return [];
        }

        var disk = state.Type.GetMembers("Disk").OfType<IPropertySymbol>().SingleOrDefault();
        var type = constructor.ContainingType.Name;
        if (type != state.Type.Name && type != disk?.Type.Name)
        {
            return [];
        }

        var old = type == state.Type.Name ? "state" : "state.Disk";
        return arguments.Zip(constructor.Parameters, (argument, field) => new Mutation(argument, $"{old}.{field.Name}"))
            .Where(mutation => mutation.Replacement != $"{mutation.Node}");
    }

    /// <summary>The whole disk, and each of its fields, is only kept in memory: a node that restarts finds it empty.</summary>
    private static IEnumerable<Mutation> LostInACrash(SyntaxNode node, SemanticModel model)
    {
        if (node is not MethodDeclarationSyntax { Identifier.Text: "Boot", ParameterList.Parameters: [var parameter, _] } boot)
        {
            return [];
        }

        var disk = model.GetDeclaredSymbol(parameter)!;
        var body = boot.Body?.ToString() ?? $"return {boot.ExpressionBody!.Expression};";
        var fields = disk.Type.GetMembers().OfType<IPropertySymbol>().Where(field => !field.IsReadOnly).Select(field => field.Name);
        return fields.Select(field => Losing(field, $"{disk.Name} with {{ {field} = EmptyDisk.{field} }}"))
            .Append(Losing("the disk", "EmptyDisk"));

        Mutation Losing(string what, string rest) => new(
            boot,
            $"public {boot.ReturnType} Boot{boot.ParameterList} {{ {disk.Name} = {rest}; {body} }}",
            $"a crash loses {what}");
    }
}
