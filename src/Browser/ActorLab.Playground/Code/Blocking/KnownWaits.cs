using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>The members of libraries that block, and what a converted program calls in their place.</summary>
internal static class KnownWaits
{
    public const string Helpers = "global::ActorLab.Playground.Waits";

    /// <summary>The program imports all of <see cref="Waits"/>, so their names must not be those of anything else.</summary>
    private const string Suffix = "Yielding";

    private const string Threading = "System.Threading";
    private const string Tasks = "System.Threading.Tasks";
    private const string Awaiters = "System.Runtime.CompilerServices";
    private const string Hosting = "Microsoft.Extensions.Hosting";

    public static IReadOnlyList<string> Names { get; } =
    [
        "ReadLine", "ReadKey", "Read", "Sleep", "Wait", "WaitAll", "WaitAny", "Result", "GetResult", "Run", "Start", "WaitForShutdown",
        "WaitOne", "SpinUntil", "Take", "Receive",
    ];

    /// <summary>Rules out, without binding, calls that only share a name, such as <c>Task.Run</c> or an actor's <c>Receive</c>.</summary>
    public static bool HasBlockingShape(SimpleNameSyntax name)
    {
        var member = ProgramIndex.Qualified(name);
        var arguments = (member.Parent as InvocationExpressionSyntax)?.ArgumentList.Arguments.Count;
        return name is IdentifierNameSyntax && name.Identifier.ValueText switch
        {
            "Result" => member != name,
            "ReadLine" => arguments is null or 0,
            "Run" => arguments == 0 || (arguments == 1 && member is MemberAccessExpressionSyntax { Expression: var owner }
                && $"{owner}" != nameof(Task)),
            "Read" or "GetResult" or "Start" or "WaitForShutdown" => arguments == 0,
            "Take" or "Receive" or "WaitOne" => member != name && arguments <= 1,
            _ => arguments is not null,
        };
    }

    /// <returns>The edits that make a use of the symbol return a task; null if the symbol is not known to block.</returns>
    public static SourceEdit[]? RenameOf(ProgramIndex program, SimpleNameSyntax name, ISymbol symbol)
    {
        if (symbol.DeclaringSyntaxReferences.Length > 0 || !HasBlockingShape(name))
        {
            return null;
        }

        var member = ProgramIndex.Qualified(name);
        var receiver = (member as MemberAccessExpressionSyntax)?.Expression;
        var type = ProgramIndex.FullNameOf(symbol.ContainingType);
        if (IsStaticWait(type, symbol.Name) || (symbol.Name is "ReadLine" or "Read" && IsConsoleInput(program, receiver)))
        {
            return [SourceEdit.Replace(member, $"{Helpers}.{symbol.Name}{Suffix}")];
        }

        // The remaining replacements are extension methods, which need a receiver.
        if (member == name || receiver is BaseExpressionSyntax || symbol is IMethodSymbol { IsStatic: true, ReducedFrom: null })
        {
            return null;
        }

        if (type == "Akka.Actor.Inbox" && symbol.Name == "Receive")
        {
            var ending = SourceEdit.Around(member.Parent!, "", $".{nameof(Waits.ReceivedYielding)}()", owner: member);
            return [SourceEdit.Replace(name.Identifier, "ReceiveAsync"), .. ending];
        }

        return ExtensionFor(type, symbol.Name) is { } extension ? [SourceEdit.Replace(name.Identifier, extension)] : null;
    }

    public static bool IsConsoleInput(ProgramIndex program, ExpressionSyntax? reader) =>
        reader is MemberAccessExpressionSyntax { Name.Identifier.ValueText: "In" } or IdentifierNameSyntax { Identifier.ValueText: "In" }
        && ProgramIndex.FullNameOf(program.SymbolOf(reader)?.ContainingType) == "System.Console";

    private static bool IsStaticWait(string type, string member) => (type, member)
        is ("System.Console", "ReadLine" or "ReadKey" or "Read")
        or ($"{Threading}.Thread", "Sleep")
        or ($"{Threading}.SpinWait", "SpinUntil")
        or ($"{Tasks}.Task", "WaitAll" or "WaitAny");

    private static string? ExtensionFor(string type, string member) => (type, member) switch
    {
        ($"{Tasks}.Task" or $"{Tasks}.ValueTask", "Result") => $"{member}{Suffix}()",
        ($"{Tasks}.Task", "Wait")
            or ($"{Threading}.ManualResetEventSlim" or $"{Threading}.SemaphoreSlim" or $"{Threading}.CountdownEvent", "Wait")
            or ($"{Threading}.WaitHandle", "WaitOne")
            or ($"{Awaiters}.TaskAwaiter" or $"{Awaiters}.ConfiguredTaskAwaitable", "GetResult")
            or ($"{Awaiters}.ValueTaskAwaiter" or $"{Awaiters}.ConfiguredValueTaskAwaitable", "GetResult")
            or ("System.Collections.Concurrent.BlockingCollection", "Take") => $"{member}{Suffix}",
        ($"{Hosting}.HostingAbstractionsHostExtensions", "Run" or "Start" or "WaitForShutdown")
            or ("Microsoft.AspNetCore.Builder.WebApplication", "Run")
            or ($"{Hosting}.HostingAbstractionsHostBuilderExtensions", "Start") => $"{member}Async",
        _ => null,
    };
}
