using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>Decides whether a function can become async with its behaviour kept, and how.</summary>
internal static class AsyncForms
{
    /// <summary>The form of a function that can await no matter who calls it.</summary>
    public static AsyncForm OfRoot(ProgramIndex program, SyntaxNode function)
    {
        if (function is CompilationUnitSyntax || ProgramIndex.ModifiersOf(function).Any(SyntaxKind.AsyncKeyword))
        {
            return AsyncForm.InPlace;
        }

        return function switch
        {
            _ when program.CanNeverBeAsync(function) => AsyncForm.None,
            MethodDeclarationSyntax { Identifier.ValueText: "Main" } when IsEntryPoint(program, function) => AsyncForm.EntryPoint,
            MethodDeclarationSyntax method when ActorHandlers.IsHandlerOverride(program, method) => AsyncForm.Handler,
            LambdaExpressionSyntax { AttributeLists.Count: > 0 } => AsyncForm.None,
            ParenthesizedLambdaExpressionSyntax { ReturnType: not null } => AsyncForm.None,
            ExpressionSyntax argument when ProgramIndex.CallTaking(argument) is { } call =>
                ActorHandlers.IsHandlerArgument(program, argument, call) ? AsyncForm.Handler : OfPoolWork(program, argument, call),
            _ => AsyncForm.None,
        };
    }

    public static bool CanHaveTwin(ProgramIndex program, SyntaxNode function)
    {
        if (program.CanNeverBeAsync(function) || ProgramIndex.ModifiersOf(function).Any(SyntaxKind.PartialKeyword)
            || program.ModelOf(function).GetDeclaredSymbol(function) is not IMethodSymbol method)
        {
            return false;
        }

        // An async method of a struct would change a copy of the struct.
        var hasFixedTarget = method.MethodKind == MethodKind.LocalFunction
            || method is { IsVirtual: false, IsOverride: false, ContainingType.TypeKind: TypeKind.Class }
            || method is { IsStatic: true, ContainingType.TypeKind: TypeKind.Struct };
        return hasFixedTarget && method is { RefKind: RefKind.None, IsConditional: false, ReturnType.IsRefLikeType: false }
            && method.Parameters.All(parameter => parameter is { RefKind: RefKind.None, Type.IsRefLikeType: false })
            && !method.TypeParameters.Any(parameter => parameter.AllowsRefLikeType)
            && !method.GetAttributes().Any(attribute => attribute.AttributeClass?.Name == "MethodImplAttribute");
    }

    private static bool IsEntryPoint(ProgramIndex program, SyntaxNode method) =>
        program.DeclarationOf(program.Compilation.GetEntryPoint(CancellationToken.None)) == method && CanHaveTwin(program, method);

    private static AsyncForm OfPoolWork(ProgramIndex program, ExpressionSyntax work, InvocationExpressionSyntax call)
    {
        var name = ProgramIndex.NameOf(call);
        if (name?.Identifier.ValueText is not ("Run" or "StartNew") || call.ArgumentList.Arguments[0].Expression != work
            || program.SymbolOf(call) is not IMethodSymbol { Parameters: [{ Type: INamedTypeSymbol workType }, ..] } method)
        {
            return AsyncForm.None;
        }

        var type = ProgramIndex.FullNameOf(method.ContainingType);
        var canUnwrap = name is IdentifierNameSyntax && AwaitRules.ConditionalAccessAround(call) is null;
        if (type == "System.Threading.Tasks.Task")
        {
            // A lambda that never returns is also taken for one that returns a task.
            var returnsTask = method.OriginalDefinition.Parameters[0].Type is INamedTypeSymbol { TypeArguments: [INamedTypeSymbol] };
            if (!returnsTask || !ReturnsValue(work))
            {
                return AsyncForm.PoolWork;
            }

            return canUnwrap ? AsyncForm.UnwrappedPoolWork : AsyncForm.None;
        }

        // An unwrapped task has no state, and a parent would wait only until the work's first await.
        var isPlain = workType.DelegateInvokeMethod is { Parameters: [] } && program.UsesOf("AttachedToParent").Count == 0;
        return type == "System.Threading.Tasks.TaskFactory" && !method.ContainingType.IsGenericType && isPlain && canUnwrap
            ? AsyncForm.UnwrappedPoolWork
            : AsyncForm.None;
    }

    private static bool ReturnsValue(ExpressionSyntax work) => work is not AnonymousFunctionExpressionSyntax { Block: { } body }
        || body.DescendantNodes(node => node is not (ExpressionSyntax or LocalFunctionStatementSyntax))
            .Any(node => node is ReturnStatementSyntax { Expression: not null });
}
