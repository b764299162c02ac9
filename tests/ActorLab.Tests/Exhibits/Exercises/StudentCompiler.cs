using System.Reflection;
using ActorLab.Core;
using ActorLab.Exercises;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Lab;

/// <summary>Compiles solutions as a student's project does: they see only public types.</summary>
internal static class StudentCompiler
{
    private const string Usings = "global using System; global using System.Collections.Generic; global using System.Linq; "
        + "global using ActorLab.Core; global using ActorLab.Exercises; global using Timer = ActorLab.Core.Timer;";

    private static readonly List<MetadataReference> Libraries =
    [
        .. $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).Split('.')[0] is "System" or "MemoryPack" or "netstandard")
            .Concat([typeof(Address).Assembly.Location, typeof(IInbox).Assembly.Location])
            .Select(path => MetadataReference.CreateFromFile(path)),
    ];

    public static CSharpCompilation Prepare(string name, IEnumerable<SyntaxTree> sources) => CSharpCompilation.Create(
        name, sources.Append(CSharpSyntaxTree.ParseText(Usings)), Libraries,
        new(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release,
            nullableContextOptions: NullableContextOptions.Enable));

    /// <exception cref="InvalidOperationException">There is an error, or a warning that is forbidden.</exception>
    public static Assembly Load(CSharpCompilation compilation, Func<Diagnostic, bool>? isForbidden = null)
    {
        using var image = new MemoryStream();
        var complaints = compilation.Emit(image).Diagnostics.Where(one => one.Severity == DiagnosticSeverity.Error
            || (one.Severity == DiagnosticSeverity.Warning && isForbidden?.Invoke(one) == true)).ToList();
        return complaints.Count == 0 ? Assembly.Load(image.ToArray()) : throw new InvalidOperationException(string.Join('\n', complaints));
    }

    /// <summary>The solution in one namespace of an assembly.</summary>
    public static Submission SubmissionIn(Assembly assembly, string space, string task) => new(
        Submission.Tasks.Single(known => known.Name == task),
        assembly.GetType($"{space}.Solution")!.GetMethod("RoleAt")!.CreateDelegate<Func<Address, Seq<Address>, RoleBinding>>());
}
