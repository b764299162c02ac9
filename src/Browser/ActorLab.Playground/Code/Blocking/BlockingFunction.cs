using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>How a function comes to be async.</summary>
internal enum AsyncForm
{
    /// <summary>It cannot, so it stays as it is.</summary>
    None,

    /// <summary>It is async already, or it is the top-level statements.</summary>
    InPlace,

    /// <summary>It gets an async copy, which converted callers use.</summary>
    Twin,

    /// <summary>It is a synchronous <c>Main</c>. A new entry point awaits its twin.</summary>
    EntryPoint,

    /// <summary>It is given to <c>Task.Run</c>, which awaits the task that it now returns.</summary>
    PoolWork,

    /// <summary>It is given to a method that now returns a task of a task.</summary>
    UnwrappedPoolWork,

    /// <summary>It handles an actor's message, and is wrapped in <c>RunTask</c>.</summary>
    Handler,
}

internal enum SiteKind
{
    /// <summary>A call that blocks.</summary>
    Wait,

    /// <summary>A <c>lock</c> statement, which blocks while another thread has the lock.</summary>
    Lock,

    /// <summary>A call of an async method that may block before it returns its task.</summary>
    AsyncCall,
}

/// <summary>A call that becomes an await.</summary>
/// <param name="Call">The call. It is only the member for <c>Result</c> and for a method group, and the object of a lock.</param>
/// <param name="Rename">The edits that make it call the async form.</param>
/// <param name="Callee">The program's own function that it calls; null if it calls a library.</param>
/// <param name="Kind">Why it may block.</param>
internal sealed record AwaitSite(ExpressionSyntax Call, SourceEdit[] Rename, BlockingFunction? Callee, SiteKind Kind = SiteKind.Wait);

/// <summary>A member, local function, lambda or method group that may block, or the top-level statements if they may.</summary>
internal sealed class BlockingFunction(SyntaxNode syntax)
{
    public SyntaxNode Syntax => syntax;

    public bool IsMethodGroup => syntax is ExpressionSyntax and not AnonymousFunctionExpressionSyntax;

    /// <summary>The names in it that are spelled like something that blocks.</summary>
    public List<SimpleNameSyntax> Candidates { get; } = [];

    public List<LockStatementSyntax> Locks { get; } = [];

    public List<AwaitSite> Sites { get; } = [];

    public List<BlockingFunction> Callers { get; } = [];

    public AsyncForm Form { get; set; }

    /// <summary>Set only for a function that gets a twin.</summary>
    public IMethodSymbol? Symbol { get; set; }

    public bool IsVisited { get; set; }

    public bool Blocks { get; set; }
}
