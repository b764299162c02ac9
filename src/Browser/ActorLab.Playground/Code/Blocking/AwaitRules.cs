using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>Says whether a call can become an await without a compiler error. In doubt it cannot, and only that call stays.</summary>
internal static class AwaitRules
{
    public static bool SyntaxAllows(ExpressionSyntax call, SyntaxNode function)
    {
        if (IsInNameOf(call) || GivesItsName(call))
        {
            return false;
        }

        // After "?." there may be no task, and only a statement has no value to make up for it.
        if (ConditionalAccessAround(call) is { } chain
            && (chain.Span.End != call.Span.End || chain.Parent is not ExpressionStatementSyntax))
        {
            return false;
        }

        var isInFunction = true;
        foreach (var around in call.Ancestors())
        {
            isInFunction &= around != function;
            var isUnsafe = around is UnsafeStatementSyntax || ProgramIndex.ModifiersOf(around).Any(SyntaxKind.UnsafeKeyword);
            if (isUnsafe || (isInFunction && around is CatchFilterClauseSyntax or QueryBodySyntax))
            {
                return false;
            }
        }

        return true;
    }

    /// <summary>Whether no reference and no ref struct would have to live across the await.</summary>
    public static bool TypesAllow(ProgramIndex program, ExpressionSyntax call, SyntaxNode function) =>
        !FollowsRefArgument(program, call, function) && !(program.MayHaveRefLocals(function) && HasLiveRefLocal(program, call, function));

    public static bool IsInNameOf(SyntaxNode node) => node.Ancestors().TakeWhile(around => around is not StatementSyntax)
        .Any(around => around is InvocationExpressionSyntax { Expression: IdentifierNameSyntax { Identifier.ValueText: "nameof" } });

    /// <summary>The whole of <c>a?.B.C()</c> for the call <c>.B.C()</c>; null if the call does not follow a <c>?</c>.</summary>
    public static ExpressionSyntax? ConditionalAccessAround(ExpressionSyntax call)
    {
        if (call.GetFirstToken().GetPreviousToken().Parent is not ConditionalAccessExpressionSyntax chain)
        {
            return null;
        }

        while (chain.Parent is ConditionalAccessExpressionSyntax outer && outer.WhenNotNull == chain)
        {
            chain = outer;
        }

        return chain;
    }

    /// <summary>In <c>new { task.Result }</c> and <c>(task.Result, 1)</c>, the member is named after the property.</summary>
    private static bool GivesItsName(ExpressionSyntax call) => call is MemberAccessExpressionSyntax && call.Parent switch
    {
        AnonymousObjectMemberDeclaratorSyntax { NameEquals: null } => true,
        ArgumentSyntax { NameColon: null, Parent: TupleExpressionSyntax tuple } =>
            tuple.Arguments.Count(item => item.Expression is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "Result" }) == 1,
        _ => false,
    };

    /// <summary>The receiver and the earlier arguments of a call are evaluated before an await in a later argument.</summary>
    private static bool FollowsRefArgument(ProgramIndex program, ExpressionSyntax call, SyntaxNode function)
    {
        foreach (var around in call.Ancestors().TakeWhile(around => around != function && around is not StatementSyntax))
        {
            if (around is ArgumentSyntax { Parent: BaseArgumentListSyntax { Parent: ExpressionSyntax outer } list } argument)
            {
                var model = program.ModelOf(outer);
                var earlier = list.Arguments.TakeWhile(other => other != argument).Select(other => other.Expression);
                if (outer is InvocationExpressionSyntax { Expression: MemberAccessExpressionSyntax member })
                {
                    earlier = earlier.Append(member.Expression);
                }

                if (earlier.Any(value => model.GetTypeInfo(value).ConvertedType is { IsRefLikeType: true }))
                {
                    return true;
                }
            }
        }

        return false;
    }

    private static bool HasLiveRefLocal(ProgramIndex program, ExpressionSyntax call, SyntaxNode function)
    {
        var model = program.ModelOf(call);
        var around = call.Ancestors().TakeWhile(node => node != function).ToList();
        if (around.OfType<CommonForEachStatementSyntax>()
            .Any(loop => loop.Statement.Contains(call) && model.GetTypeInfo(loop.Expression).Type is { IsRefLikeType: true }))
        {
            return true;
        }

        foreach (var local in model.LookupSymbols(call.SpanStart).OfType<ILocalSymbol>())
        {
            var declared = local.Locations[0].SourceSpan.Start;
            if (declared > call.SpanStart || !(local.IsRef || local.Type.IsRefLikeType))
            {
                continue;
            }

            // In a loop, a use above the await also comes after it.
            var repeated = around.FindLast(node => IsLoop(node) && node.Span.End > declared && !IsDeclaredInBody(node, declared));
            var from = (repeated ?? around.Find(node => node is StatementSyntax) ?? call).SpanStart;
            if (local.IsUsing || program.UsesOf(local.Name).Exists(use => use.SpanStart >= from && function.Contains(use)))
            {
                return true;
            }
        }

        return false;
    }

    private static bool IsLoop(SyntaxNode node) =>
        node is WhileStatementSyntax or DoStatementSyntax or ForStatementSyntax or CommonForEachStatementSyntax;

    private static bool IsDeclaredInBody(SyntaxNode loop, int declared) =>
        loop.ChildNodes().OfType<StatementSyntax>().Any(body => body.Span.Contains(declared));
}
