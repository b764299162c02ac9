using System.Text;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>
/// Turns a program's blocking calls into awaits, because a call that blocks keeps the page's only thread.
/// <para>
/// <see cref="BlockingSearch"/> finds the functions that block. <see cref="KnownWaits"/> lists the library's blocking calls,
/// <see cref="AsyncForms"/> and <see cref="ActorHandlers"/> say which functions can become async, and <see cref="AwaitRules"/> says where
/// C# allows an await. <see cref="AsyncEdits"/> changes the text without moving a line. The result calls <see cref="Waits"/>,
/// and goes on after each wait as the thread that has blocked: see <see cref="IThreads"/>.
/// </para>
/// <para>
/// A synchronous method stays as it is and gets an async twin, so callers that cannot await still compile. A call that cannot be
/// converted stays too, and blocks.
/// </para>
/// </summary>
internal static class BlockingCalls
{
    private const string BlockingMain = "Main__Blocking";

    /// <returns>Null if nothing that can be converted blocks. Never throws for code with errors.</returns>
    public static CSharpCompilation? Rewrite(CSharpCompilation compilation)
    {
        var program = new ProgramIndex(compilation);
        var functions = new BlockingSearch(program).Run();
        var edits = new SourceEdits();
        RedirectAsyncReads(program, edits);
        var main = functions.Find(function => function.Form == AsyncForm.EntryPoint);
        var keepsMain = main is not null && RenameUsesOfMain(program, main, edits);

        // A twin is a copy, so the functions inside it must be edited before it is made.
        foreach (var function in functions.OrderBy(function => function.Syntax.Span.Length))
        {
            if (function == main)
            {
                ReplaceMain(function, keepsMain, edits);
            }
            else if (function.Form == AsyncForm.Twin)
            {
                AddTwin(function, edits);
            }
            else
            {
                edits.Add(function.Syntax.SyntaxTree, AsyncEdits.Of(function));
            }
        }

        return edits.Trees.Count == 0 ? null : Apply(compilation, edits);
    }

    private static CSharpCompilation Apply(CSharpCompilation compilation, SourceEdits edits)
    {
        var options = (CSharpParseOptions)edits.Trees.First().Options;
        foreach (var tree in edits.Trees)
        {
            var edited = CSharpSyntaxTree.ParseText(edits.TextOf(tree), (CSharpParseOptions)tree.Options, tree.FilePath, Encoding.UTF8);
            compilation = compilation.ReplaceSyntaxTree(tree, edited);
        }

        var import = CSharpSyntaxTree.ParseText($"global using static {KnownWaits.Helpers};", options, encoding: Encoding.UTF8);
        return compilation.AddSyntaxTrees(import);
    }

    /// <summary>The console's <c>ReadLineAsync</c> blocks before it returns its task. Its replacement needs no await.</summary>
    private static void RedirectAsyncReads(ProgramIndex program, SourceEdits edits)
    {
        foreach (var name in program.UsesOf(nameof(TextReader.ReadLineAsync)))
        {
            if (name.Parent is MemberAccessExpressionSyntax { Parent: InvocationExpressionSyntax } member
                && KnownWaits.IsConsoleInput(program, member.Expression))
            {
                edits.Add(name.SyntaxTree, [SourceEdit.Replace(member, $"{KnownWaits.Helpers}.{nameof(Waits.ReadLineYielding)}")]);
            }
        }
    }

    /// <returns>Whether the program itself uses its entry point.</returns>
    private static bool RenameUsesOfMain(ProgramIndex program, BlockingFunction main, SourceEdits edits)
    {
        var isUsed = false;
        foreach (var name in program.UsesOf("Main"))
        {
            if (!AwaitRules.IsInNameOf(name) && program.DeclarationOf(program.SymbolOf(name)) == main.Syntax)
            {
                edits.Add(name.SyntaxTree, [SourceEdit.Replace(name.Identifier, BlockingMain).AsFallback()]);
                isUsed = true;
            }
        }

        return isUsed;
    }

    /// <summary>The compiler prefers a synchronous <c>Main</c> to an async one, so the original must give up its name.</summary>
    private static void ReplaceMain(BlockingFunction main, bool keepsOriginal, SourceEdits edits)
    {
        var method = (MethodDeclarationSyntax)main.Syntax;
        if (keepsOriginal)
        {
            AddTwin(main, edits);
            edits.Add(method.SyntaxTree, [SourceEdit.Replace(method.Identifier, BlockingMain)]);
        }
        else
        {
            edits.Add(method.SyntaxTree, AsyncEdits.Of(main));
        }

        edits.Add(method.SyntaxTree, [SourceEdit.After(method, AsyncEdits.EntryPointFor(main.Symbol!))]);
    }

    private static void AddTwin(BlockingFunction function, SourceEdits edits)
    {
        edits.AddCopy(function.Syntax, AsyncEdits.Of(function));
        if (function.Syntax is LocalFunctionStatementSyntax)
        {
            edits.Add(function.Syntax.SyntaxTree, AsyncEdits.InitializersAround(function.Syntax));
        }
    }
}
