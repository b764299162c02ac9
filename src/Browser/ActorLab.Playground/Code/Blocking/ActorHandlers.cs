using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>
/// Recognizes the handlers that can be wrapped in the actor's <c>RunTask</c>, which suspends the mailbox as a blocked handler would.
/// <c>RunTask</c> returns at the first await and cannot be nested, so only Akka itself may call such a handler.
/// </summary>
internal static class ActorHandlers
{
    public static bool IsHandlerOverride(ProgramIndex program, MethodDeclarationSyntax method)
    {
        if (method.Identifier.ValueText is not ("OnReceive" or "OnCommand") || !method.Modifiers.Any(SyntaxKind.OverrideKeyword)
            || program.ModelOf(method).GetDeclaredSymbol(method) is not { } symbol)
        {
            return false;
        }

        var first = symbol;
        while (first.OverriddenMethod is { } overridden)
        {
            first = overridden;
        }

        var actor = symbol.ContainingType;
        var otherUses = program.UsesOf(symbol.Name).Where(name => !IsBecome(ProgramIndex.CallTaking(ProgramIndex.Qualified(name))));
        return ProgramIndex.FullNameOf(first.ContainingType) is "Akka.Actor.UntypedActor" or "Akka.Persistence.UntypedPersistentActor"
            && !UsesRunTask(program, actor)
            && !otherUses.Any(name => IsInRelativeOf(program, name, actor));
    }

    /// <summary>Whether a lambda or method group is registered as a handler that returns nothing.</summary>
    public static bool IsHandlerArgument(ProgramIndex program, ExpressionSyntax handler, InvocationExpressionSyntax call)
    {
        var registers = ProgramIndex.NameOf(call)?.Identifier.ValueText is "Receive" or "ReceiveAny" or "Command" or "CommandAny";
        if (!(registers || IsBecome(call)) || !HasThis(handler) || program.SymbolOf(call) is not IMethodSymbol method)
        {
            return false;
        }

        var handlerType = program.ModelOf(handler).GetTypeInfo(handler).ConvertedType as INamedTypeSymbol;
        var isAkkaHandler = registers
            ? ProgramIndex.FullNameOf(method.ContainingType) is "Akka.Actor.ReceiveActor" or "Akka.Persistence.ReceivePersistentActor"
            : ProgramIndex.FullNameOf(handlerType) == "Akka.Actor.UntypedReceive" && program.DeclarationOf(method) is null;
        return isAkkaHandler && handlerType?.DelegateInvokeMethod is { ReturnsVoid: true } && HasStableTarget(program, handler)
            && TypeAround(program, handler) is { } actor
            && WithBases(actor).Any(type => ProgramIndex.FullNameOf(type) is "Akka.Actor.UntypedActor" or "Akka.Persistence.Eventsourced")
            && !UsesRunTask(program, actor);
    }

    private static bool IsBecome(InvocationExpressionSyntax? call) =>
        ProgramIndex.NameOf(call)?.Identifier.ValueText is "Become" or "BecomeStacked";

    private static bool HasThis(SyntaxNode node) =>
        !node.AncestorsAndSelf().TakeWhile(around => around is not TypeDeclarationSyntax).Any(around =>
            around is EqualsValueClauseSyntax { Parent: PropertyDeclarationSyntax } or FieldDeclarationSyntax or BaseListSyntax
                or ConstructorInitializerSyntax
            || ProgramIndex.ModifiersOf(around).Any(SyntaxKind.StaticKeyword));

    /// <summary>A method group becomes a lambda, which evaluates the method's receiver again for each message.</summary>
    private static bool HasStableTarget(ProgramIndex program, ExpressionSyntax handler) =>
        handler is not MemberAccessExpressionSyntax { Expression: not (ThisExpressionSyntax or BaseExpressionSyntax) } member
        || program.SymbolOf(member.Expression) is ITypeSymbol or IFieldSymbol { IsReadOnly: true };

    private static bool UsesRunTask(ProgramIndex program, INamedTypeSymbol actor) =>
        program.UsesOf("RunTask").Exists(name => IsInRelativeOf(program, name, actor));

    /// <summary>Whether a node is in the actor's class, a base class or a subclass.</summary>
    private static bool IsInRelativeOf(ProgramIndex program, SyntaxNode node, INamedTypeSymbol actor) =>
        TypeAround(program, node) is { } type
        && (WithBases(type).Contains(actor, SymbolEqualityComparer.Default)
            || WithBases(actor).Contains(type, SymbolEqualityComparer.Default));

    private static INamedTypeSymbol? TypeAround(ProgramIndex program, SyntaxNode node) =>
        node.FirstAncestorOrSelf<TypeDeclarationSyntax>() is { } type ? program.ModelOf(type).GetDeclaredSymbol(type) : null;

    private static IEnumerable<INamedTypeSymbol> WithBases(INamedTypeSymbol type)
    {
        for (var current = type; current is not null; current = current.BaseType?.OriginalDefinition)
        {
            yield return current;
        }
    }
}
