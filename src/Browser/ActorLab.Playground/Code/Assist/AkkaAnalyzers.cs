using System.Collections.Immutable;
using System.Reflection;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.Diagnostics;

namespace ActorLab.Playground;

/// <summary>
/// Runs the rules of the package Akka.Analyzers on one file. Roslyn's own driver waits for other threads, which a browser lacks. These
/// rules only register actions for kinds of syntax nodes when a compilation starts, so one walk over the file is all that they need.
/// </summary>
internal sealed class AkkaAnalyzers
{
    public static string AssemblyName => "Akka.Analyzers";

    private static readonly AnalyzerOptions NoOptions = new([]);

    private readonly List<Action<CompilationStartAnalysisContext>> _starts = [];

    /// <exception cref="NotSupportedException">A rule registers another kind of action.</exception>
    public AkkaAnalyzers(byte[] assembly)
    {
        var rules = Assembly.Load(assembly).GetExportedTypes()
            .Where(type => !type.IsAbstract && type.IsSubclassOf(typeof(DiagnosticAnalyzer)));
        foreach (var rule in rules)
        {
            ((DiagnosticAnalyzer)Activator.CreateInstance(rule)!).Initialize(new RuleContext(_starts));
        }
    }

    /// <summary>Without those that a <c>#pragma</c> turns off. A rule's errors are warnings here, because the code still runs.</summary>
    public IEnumerable<Diagnostic> WarningsOf(SemanticModel model)
    {
        var context = new StartContext(model.Compilation);
        _starts.ForEach(start => start(context));
        var actions = context.Actions.ToLookup(action => action.Kind, action => action.Run);
        var found = new List<Diagnostic>();
        foreach (var node in model.SyntaxTree.GetRoot().DescendantNodes())
        {
            foreach (var action in actions[node.RawKind])
            {
                Run(action, node, model, found);
            }
        }

        var withWarnings = model.Compilation.WithOptions(((CSharpCompilationOptions)model.Compilation.Options).WithWarningLevel(1));
        return CompilationWithAnalyzers.GetEffectiveDiagnostics(found.Distinct().Select(AsWarning), withWarnings)
            .Where(diagnostic => !diagnostic.IsSuppressed);
    }

    private static Diagnostic AsWarning(Diagnostic found) => Diagnostic.Create(
        found.Id, found.Descriptor.Category, found.GetMessage(), DiagnosticSeverity.Warning, DiagnosticSeverity.Warning,
        isEnabledByDefault: true, warningLevel: 1, location: found.Location);

    private static void Run(Action<SyntaxNodeAnalysisContext> action, SyntaxNode node, SemanticModel model, List<Diagnostic> found)
    {
        try
        {
#pragma warning disable CS0618 // Roslyn recommends its own driver.
            action(new SyntaxNodeAnalysisContext(node, model, NoOptions, found.Add, _ => true, CancellationToken.None));
#pragma warning restore CS0618
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            // A rule may fail on code that is half written. As in an IDE, the other rules go on.
        }
    }

    private static NotSupportedException Unsupported() => new("The playground runs only analyzers of syntax nodes.");

    private sealed class RuleContext(List<Action<CompilationStartAnalysisContext>> starts) : AnalysisContext
    {
        public override void RegisterCompilationStartAction(Action<CompilationStartAnalysisContext> action) => starts.Add(action);

        public override void EnableConcurrentExecution()
        {
        }

        public override void ConfigureGeneratedCodeAnalysis(GeneratedCodeAnalysisFlags analysisMode)
        {
        }

        public override void RegisterSyntaxNodeAction<TKind>(Action<SyntaxNodeAnalysisContext> action, ImmutableArray<TKind> syntaxKinds) =>
            starts.Add(start => start.RegisterSyntaxNodeAction(action, syntaxKinds));

        public override void RegisterCompilationAction(Action<CompilationAnalysisContext> action) => throw Unsupported();

        public override void RegisterSemanticModelAction(Action<SemanticModelAnalysisContext> action) => throw Unsupported();

        public override void RegisterSymbolAction(Action<SymbolAnalysisContext> action, ImmutableArray<SymbolKind> symbolKinds) =>
            throw Unsupported();

        public override void RegisterCodeBlockStartAction<TKind>(Action<CodeBlockStartAnalysisContext<TKind>> action) =>
            throw Unsupported();

        public override void RegisterCodeBlockAction(Action<CodeBlockAnalysisContext> action) => throw Unsupported();

        public override void RegisterSyntaxTreeAction(Action<SyntaxTreeAnalysisContext> action) => throw Unsupported();
    }

    private sealed class StartContext(Compilation compilation) : CompilationStartAnalysisContext(compilation, NoOptions, default)
    {
        public List<(int Kind, Action<SyntaxNodeAnalysisContext> Run)> Actions { get; } = [];

        public override void RegisterSyntaxNodeAction<TKind>(Action<SyntaxNodeAnalysisContext> action, ImmutableArray<TKind> syntaxKinds) =>
            Actions.AddRange(syntaxKinds.OfType<SyntaxKind>().Select(kind => ((int)kind, action)));

        public override void RegisterCompilationEndAction(Action<CompilationAnalysisContext> action) => throw Unsupported();

        public override void RegisterSemanticModelAction(Action<SemanticModelAnalysisContext> action) => throw Unsupported();

        public override void RegisterSymbolAction(Action<SymbolAnalysisContext> action, ImmutableArray<SymbolKind> symbolKinds) =>
            throw Unsupported();

        public override void RegisterCodeBlockStartAction<TKind>(Action<CodeBlockStartAnalysisContext<TKind>> action) =>
            throw Unsupported();

        public override void RegisterCodeBlockAction(Action<CodeBlockAnalysisContext> action) => throw Unsupported();

        public override void RegisterSyntaxTreeAction(Action<SyntaxTreeAnalysisContext> action) => throw Unsupported();
    }
}
