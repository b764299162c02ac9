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
    private readonly HashSet<SimpleNameSyntax> _seen = [];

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
            function.Sites.RemoveAll(
                site => site.Callee is { Blocks: false } || (site.Kind == SiteKind.AsyncCall && IsAwaitedAtOnce(site.Call)));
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

    private static string? NameOf(SyntaxNode function) => function switch
    {
        MethodDeclarationSyntax method => method.Identifier.ValueText,
        LocalFunctionStatementSyntax local => local.Identifier.ValueText,
        _ => null,
    };

    /// <summary>The caller of such a task has nothing to do before the task ends, so it need not wait for the call to return.</summary>
    private static bool IsAwaitedAtOnce(ExpressionSyntax call) => call.Parent is AwaitExpressionSyntax
        or MemberAccessExpressionSyntax { Name.Identifier.ValueText: "ConfigureAwait", Parent.Parent: AwaitExpressionSyntax };

    /// <summary>Nobody waits for a lock unless some code blocks while it has one.</summary>
    private void FindCandidates()
    {
        Follow(KnownWaits.Names.SelectMany(program.UsesOf).Where(KnownWaits.HasBlockingShape));
        if (_seen.Any(name => name.FirstAncestorOrSelf<LockStatementSyntax>() is not null))
        {
            foreach (var statement in program.Locks)
            {
                if (ProgramIndex.FunctionAround(statement) is { } owner)
                {
                    FunctionOf(owner).Locks.Add(statement);
                    Follow(NewUsesOf(owner));
                }
            }
        }
    }

    private void Follow(IEnumerable<SimpleNameSyntax> names)
    {
        var pending = new Queue<SimpleNameSyntax>(names);
        while (pending.TryDequeue(out var name))
        {
            var owner = CallOf(name) is null ? ProgramIndex.Qualified(name) : ProgramIndex.FunctionAround(name);
            if (owner is not null && _seen.Add(name))
            {
                FunctionOf(owner).Candidates.Add(name);
                NewUsesOf(owner).ForEach(pending.Enqueue);
            }
        }
    }

    private List<SimpleNameSyntax> NewUsesOf(SyntaxNode function) =>
        NameOf(function) is { } name && _ownNames.Add(name) ? program.UsesOf(name) : [];

    private BlockingFunction FunctionOf(SyntaxNode syntax)
    {
        if (!_functions.TryGetValue(syntax, out var function))
        {
            _functions[syntax] = function = new BlockingFunction(syntax);
        }

        return function;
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

        function.Sites.AddRange(
            from statement in function.Locks
            where AwaitRules.SyntaxAllows(statement.Expression, function.Syntax)
                && AwaitRules.TypesAllow(program, statement.Expression, function.Syntax)
            select new AwaitSite(statement.Expression, [SourceEdit.Replace(statement.LockKeyword, "using")], null, SiteKind.Lock));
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

        return callee.Form switch
        {
            AsyncForm.Twin or AsyncForm.EntryPoint => new AwaitSite(call, rename, callee),
            AsyncForm.InPlace when !function.IsMethodGroup && symbol is IMethodSymbol { ReturnsVoid: false }
                && AwaitRules.ConditionalAccessAround(call) is null => new AwaitSite(call, [], callee, SiteKind.AsyncCall),
            _ => null,
        };
    }
}
