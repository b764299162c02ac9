using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>
/// Finds the functions to convert. It first follows names upwards, from blocking calls to their callers, and binds nothing. It then binds
/// those candidates downwards from the places that can await. So a method that no such place calls is never bound.
/// </summary>
internal sealed class BlockingSearch(ProgramIndex program)
{
    private readonly Dictionary<SyntaxNode, BlockingFunction> _functions = [];
    private readonly HashSet<string> _ownNames = [];

    public List<BlockingFunction> Run()
    {
        FindCandidates();
        foreach (var function in _functions.Values)
        {
            if (!function.IsVisited && AsyncForms.OfRoot(program, function.Syntax) is not AsyncForm.None and var form)
            {
                Visit(function, form);
            }
        }

        foreach (var function in _functions.Values.Where(function => function.Sites.Exists(site => site.Callee is null)))
        {
            MarkAsBlocking(function);
        }

        var blocking = _functions.Values.Where(function => function.Blocks).ToList();
        foreach (var function in blocking)
        {
            function.Sites.RemoveAll(site => site.Callee is { Blocks: false });
        }

        return blocking;
    }

    private static void MarkAsBlocking(BlockingFunction function)
    {
        if (!function.Blocks)
        {
            function.Blocks = true;
            function.Callers.ForEach(MarkAsBlocking);
        }
    }

    /// <returns>Null if the name is neither called nor the property <c>Result</c>.</returns>
    private static ExpressionSyntax? CallOf(SimpleNameSyntax name)
    {
        var member = ProgramIndex.Qualified(name);
        if (member.Parent is InvocationExpressionSyntax call)
        {
            return call;
        }

        return member != name && name.Identifier.ValueText == "Result" ? member : null;
    }

    private static string? NameOfSynchronous(SyntaxNode function) => function switch
    {
        _ when ProgramIndex.ModifiersOf(function).Any(SyntaxKind.AsyncKeyword) => null,
        MethodDeclarationSyntax method => method.Identifier.ValueText,
        LocalFunctionStatementSyntax local => local.Identifier.ValueText,
        _ => null,
    };

    private void FindCandidates()
    {
        var pending = new Queue<SimpleNameSyntax>(KnownWaits.Names.SelectMany(program.UsesOf).Where(KnownWaits.HasBlockingShape));
        var seen = new HashSet<SimpleNameSyntax>();
        while (pending.TryDequeue(out var name))
        {
            var member = ProgramIndex.Qualified(name);
            var owner = CallOf(name) is null ? member : ProgramIndex.FunctionAround(name);
            if (owner is null || !seen.Add(name))
            {
                continue;
            }

            if (!_functions.TryGetValue(owner, out var function))
            {
                _functions[owner] = function = new BlockingFunction(owner);
            }

            function.Candidates.Add(name);
            if (NameOfSynchronous(owner) is { } ownName && _ownNames.Add(ownName))
            {
                program.UsesOf(ownName).ForEach(pending.Enqueue);
            }
        }
    }

    private void Visit(BlockingFunction function, AsyncForm form)
    {
        function.IsVisited = true;
        function.Form = form;
        if (form == AsyncForm.None)
        {
            return;
        }

        if (form is AsyncForm.Twin or AsyncForm.EntryPoint)
        {
            function.Symbol = (IMethodSymbol?)program.ModelOf(function.Syntax).GetDeclaredSymbol(function.Syntax);
        }

        foreach (var name in function.Candidates)
        {
            if (SiteAt(name, function) is { } site)
            {
                function.Sites.Add(site);
                site.Callee?.Callers.Add(function);
            }
        }
    }

    private AwaitSite? SiteAt(SimpleNameSyntax name, BlockingFunction function)
    {
        var call = CallOf(name) ?? ProgramIndex.Qualified(name);
        if (!function.IsMethodGroup && !AwaitRules.SyntaxAllows(call, function.Syntax))
        {
            return null;
        }

        if (program.SymbolOf(call) is not { } symbol)
        {
            return null;
        }

        var declaration = program.DeclarationOf(symbol);
        var rename = declaration is null ? KnownWaits.RenameOf(program, name, symbol) : [AsyncEdits.RenameToTwin(name.Identifier)];
        if (rename is null || (!function.IsMethodGroup && !AwaitRules.TypesAllow(program, call, function.Syntax)))
        {
            return null;
        }

        if (declaration is null)
        {
            return new AwaitSite(call, rename, null);
        }

        if (!_functions.TryGetValue(declaration, out var callee))
        {
            return null;
        }

        if (!callee.IsVisited)
        {
            var form = AsyncForms.OfRoot(program, declaration);
            Visit(callee, form == AsyncForm.None && AsyncForms.CanHaveTwin(program, declaration) ? AsyncForm.Twin : form);
        }

        return callee.Form is AsyncForm.Twin or AsyncForm.EntryPoint ? new AwaitSite(call, rename, callee) : null;
    }
}
