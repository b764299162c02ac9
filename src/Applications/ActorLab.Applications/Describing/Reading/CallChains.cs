using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Applications;

/// <summary>A statement such as <c>var db = builder.AddPostgres("pg").AddDatabase("shop");</c>.</summary>
/// <param name="Variable">The one that gets the result; null for none.</param>
/// <param name="Receiver">The variable that it begins with; empty if it begins with a call.</param>
/// <param name="Calls">In order.</param>
internal sealed record CallChain(string? Variable, string Receiver, List<ChainedCall> Calls);

/// <param name="Method">Its name.</param>
/// <param name="TypeArgument">The last name in its angle brackets; null without them.</param>
/// <param name="Arguments">In order.</param>
internal sealed record ChainedCall(string Method, string? TypeArgument, List<ArgumentSyntax> Arguments)
{
    public ExpressionSyntax? Named(string name) => Arguments.Find(argument => argument.NameColon?.Name.Identifier.Text == name)?.Expression;

    /// <summary>The argument with this name, or else an unnamed one at this place; null if there is neither.</summary>
    public ExpressionSyntax? Argument(int place, string name) =>
        Named(name) ?? (Arguments.ElementAtOrDefault(place) is { NameColon: null } unnamed ? unnamed.Expression : null);
}

/// <summary>Finds the chains of calls in C#. It follows no condition, loop or method: it reads each statement once, in order.</summary>
internal static partial class CallChains
{
    public const int MaxDepth = 200;

    /// <summary>Every branch of an <c>#if</c> counts, like those of an <c>if</c>.</summary>
    /// <returns>Null if its brackets are nested deeper than <see cref="MaxDepth"/>, which can overflow Roslyn's stack.</returns>
    public static SyntaxNode? Parse(string source) => IsTooDeep(source) ? null : SyntaxFactory.ParseCompilationUnit(
        Conditional().Replace(source, ""),
        options: new CSharpParseOptions(LanguageVersion.Preview).WithFeatures([new("FileBasedProgram", "true")]));

    /// <summary>Leaves out the chains inside arguments.</summary>
    public static List<CallChain> In(SyntaxNode file) =>
    [
        .. file.DescendantNodes(node => node is not ArgumentListSyntax)
            .Where(node => node is InvocationExpressionSyntax or ObjectCreationExpressionSyntax)
            .Where(node => node.Parent is not MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax })
            .OrderBy(node => node.Span.End).Select(EndingAt),
    ];

    public static CallChain EndingAt(SyntaxNode last)
    {
        var calls = new List<ChainedCall>();
        var start = (SyntaxNode?)last;
        while (start is InvocationExpressionSyntax call)
        {
            var member = call.Expression as MemberAccessExpressionSyntax;
            calls.Add(CallOf(member?.Name ?? call.Expression, call.ArgumentList));
            start = member?.Expression;
        }

        if (start is ObjectCreationExpressionSyntax creation)
        {
            calls.Add(CallOf(creation.Type, creation.ArgumentList));
        }

        calls.Reverse();
        var variable = last.Parent switch
        {
            EqualsValueClauseSyntax { Parent: VariableDeclaratorSyntax declared } => declared.Identifier.Text,
            AssignmentExpressionSyntax assignment => LastNameIn(assignment.Left),
            _ => null,
        };
        return new(variable, start is null ? "" : LastNameIn(start), calls);
    }

    public static string LastNameIn(SyntaxNode node) => node.GetLastToken().Text;

    /// <summary>An angle bracket may be a comparison, so those count only within a statement.</summary>
    private static bool IsTooDeep(string source) => DepthOf(source, "([{", ")]}") > MaxDepth
        || source.Split(';').Any(statement => DepthOf(statement, "<", ">") > MaxDepth);

    private static int DepthOf(string text, string opening, string closing)
    {
        var depth = 0;
        var deepest = 0;
        foreach (var letter in text)
        {
            if (opening.Contains(letter))
            {
                deepest = Math.Max(deepest, ++depth);
            }
            else if (closing.Contains(letter) && depth > 0)
            {
                depth--;
            }
        }

        return deepest;
    }

    private static ChainedCall CallOf(ExpressionSyntax method, ArgumentListSyntax? list) => method is GenericNameSyntax generic
        ? new(generic.Identifier.Text, LastNameIn(generic.TypeArgumentList.Arguments[^1]), [.. list?.Arguments ?? []])
        : new(LastNameIn(method), null, [.. list?.Arguments ?? []]);

    [GeneratedRegex(@"^[ \t]*#(if|elif|else|endif)\b.*", RegexOptions.Multiline)]
    private static partial Regex Conditional();
}
