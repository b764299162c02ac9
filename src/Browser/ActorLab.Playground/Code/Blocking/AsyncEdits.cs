using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>Writes the edits that make one function async. None of them adds or removes a line.</summary>
internal static class AsyncEdits
{
    private const string TaskType = "global::System.Threading.Tasks.Task";
    private const string RunTask = $"this.RunTask(() => {KnownWaits.Helpers}.{nameof(Waits.AsHandler)}(async () => ";
    private const string Blocking = $"await {KnownWaits.Helpers}.{nameof(Waits.Blocking)}(";
    private const string Returned = $"await {KnownWaits.Helpers}.{nameof(Waits.Returned)}(";

    public static List<SourceEdit> Of(BlockingFunction function)
    {
        List<SourceEdit> edits = [.. HeaderOf(function), .. function.Sites.SelectMany(site => site.Rename)];
        if (!function.IsMethodGroup)
        {
            edits.AddRange(function.Sites.SelectMany(Await));
        }

        return edits;
    }

    public static SourceEdit RenameToTwin(SyntaxToken name) => SourceEdit.Replace(name, name.ValueText + Waits.TwinSuffix);

    /// <summary>The declaration of a <c>Main</c> that awaits the twin of the program's own.</summary>
    public static string EntryPointFor(IMethodSymbol main)
    {
        var returnsTask = !main.ReturnsVoid && main.ReturnType.SpecialType != SpecialType.System_Int32;
        var hasExitCode = returnsTask ? main.ReturnType is INamedTypeSymbol { IsGenericType: true } : !main.ReturnsVoid;
        var type = hasExitCode ? $"{TaskType}<int>" : TaskType;
        var (parameter, argument) = main.Parameters.IsEmpty ? ("", "") : ("string[] args", "args");
        return $" static async {type} Main({parameter}) => {(returnsTask ? "await await" : "await")} Main{Waits.TwinSuffix}({argument});";
    }

    /// <summary>The compiler does not count what an async local function assigns to the variables around it.</summary>
    public static IEnumerable<SourceEdit> InitializersAround(SyntaxNode localFunction) => localFunction.Ancestors()
        .SelectMany(scope => scope.ChildNodes())
        .Select(node => node is GlobalStatementSyntax global ? global.Statement : node)
        .OfType<LocalDeclarationStatementSyntax>()
        .SelectMany(statement => statement.Declaration.Variables)
        .Where(variable => variable.Initializer is null)
        .Select(variable => SourceEdit.After(variable, " = default"));

    private static SourceEdit[] HeaderOf(BlockingFunction function) => (function.Form, function.Syntax) switch
    {
        (AsyncForm.Twin or AsyncForm.EntryPoint, MethodDeclarationSyntax method) =>
            Signature(function, method.ReturnType, method.Identifier),
        (AsyncForm.Twin, LocalFunctionStatementSyntax local) => Signature(function, local.ReturnType, local.Identifier),
        (AsyncForm.Handler, _) => InRunTask(function.Syntax),
        (AsyncForm.PoolWork, _) => AsyncModifier(function),
        (AsyncForm.UnwrappedPoolWork, _) => [.. AsyncModifier(function), .. Unwrap(ProgramIndex.CallTaking(function.Syntax)!)],
        _ => [],
    };

    private static SourceEdit[] Signature(BlockingFunction function, TypeSyntax returnType, SyntaxToken name) =>
        function.Symbol!.ReturnsVoid
            ? [SourceEdit.Replace(returnType, $"async {TaskType}"), RenameToTwin(name)]
            : [.. SourceEdit.Around(returnType, $"async {TaskType}<", ">"), RenameToTwin(name)];

    private static SourceEdit[] AsyncModifier(BlockingFunction work) =>
        work.IsMethodGroup ? [] : SourceEdit.Around(work.Syntax, "async ", "");

    private static SourceEdit[] InRunTask(SyntaxNode handler) => handler switch
    {
        AnonymousFunctionExpressionSyntax { Block: { } block } => SourceEdit.Around(block, $"{{ {RunTask}", ")); }"),
        MethodDeclarationSyntax { Body: { } block } => SourceEdit.Around(block, $"{{ {RunTask}", ")); }"),
        AnonymousFunctionExpressionSyntax lambda => SourceEdit.Around(lambda.Body, $" {RunTask}", "))", lambda),
        MethodDeclarationSyntax { ExpressionBody: { } arrow } => SourceEdit.Around(arrow.Expression, $" {RunTask}", "))", arrow),
        _ => SourceEdit.Around(handler, $"__message => {RunTask}{Blocking}", "(__message))))"),
    };

    private static SourceEdit[] Unwrap(ExpressionSyntax call) => Wrap(call, $"{TaskType}Extensions.Unwrap(", ")");

    private static SourceEdit[] Await(AwaitSite site) => site switch
    {
        { Kind: SiteKind.Lock } => SourceEdit.Around(
            site.Call, $"{Blocking}{KnownWaits.Helpers}.{nameof(Waits.LockYielding)}(", "))", owner: site.Call.Parent),
        { Kind: SiteKind.AsyncCall } => Wrap(site.Call, Returned, ")"),
        _ when AwaitRules.ConditionalAccessAround(site.Call) is { } chain =>
            SourceEdit.Around(chain, Blocking, $" ?? {TaskType}.CompletedTask)"),
        _ => Wrap(site.Call, Blocking, ")"),
    };

    /// <summary>Adds parentheses, except where the expression may be a statement, which cannot have them.</summary>
    private static SourceEdit[] Wrap(ExpressionSyntax call, string before, string after) =>
        call.Parent is ExpressionStatementSyntax or ArrowExpressionClauseSyntax or LambdaExpressionSyntax or ForStatementSyntax
            ? SourceEdit.Around(call, $" {before}", after)
            : SourceEdit.Around(call, $"({before}", $"{after})");
}
