using ActorLab.Exercises;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Tests.Lab;

/// <summary>Compiles mutations of a correct solution, all into one assembly.</summary>
internal static class DerivedSolutions
{
    /// <summary>The errors that excuse a mutation: a variable without a value, and an operator that its type does not have.</summary>
    private static readonly string[] ExpectedErrors = ["CS0165", "CS0019", "CS1503"];

    /// <summary>Those that compile, of the mutations whose names are wanted.</summary>
    public static List<(string Name, Submission Solution)> Of(string task, string solution, Func<string, bool> isWanted)
    {
        var reference = CSharpSyntaxTree.ParseText(solution);
        var compilation = StudentCompiler.Prepare($"Derived.{task}", [reference]);
        var derived = Mutations.Of(compilation.GetSemanticModel(reference)).Where(mutation => isWanted(mutation.Name))
            .Select((mutation, i) => (mutation.Name, Namespace: $"M{i}", Tree: SourceOf(mutation, $"M{i}"))).ToList();
        var impossible = compilation.AddSyntaxTrees(derived.Select(one => one.Tree)).GetDiagnostics()
            .Where(error => ExpectedErrors.Contains(error.Id)).Select(error => error.Location.SourceTree).ToHashSet();
        derived.RemoveAll(one => impossible.Contains(one.Tree));
        var assembly = StudentCompiler.Load(compilation.AddSyntaxTrees(derived.Select(one => one.Tree)));
        return [.. derived.Select(one => (one.Name, StudentCompiler.SubmissionIn(assembly, one.Namespace, task)))];
    }

    /// <summary>Records take most of the time to compile, so a mutation of a class uses those of the correct solution.</summary>
    private static SyntaxTree SourceOf(Mutation mutation, string space)
    {
        var changesRecord = mutation.Node.Ancestors().Any(node => node is RecordDeclarationSyntax);
        var copied = mutation.Node.SyntaxTree.GetRoot().ChildNodes().Where(type => changesRecord || type is ClassDeclarationSyntax);
        return CSharpSyntaxTree.ParseText($"namespace {space}; {string.Join('\n', copied.Select(mutation.ApplyTo))}", path: mutation.Name);
    }
}
