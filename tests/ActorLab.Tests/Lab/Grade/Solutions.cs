using System.Reflection;
using ActorLab.Core;
using ActorLab.Exercises;
using ActorLab.Tests.Architecture;
using Microsoft.CodeAnalysis;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Lab;

/// <summary>The skeletons and all solutions, compiled as a student's project compiles them: each sees only public types.</summary>
internal static class Solutions
{
    public const string Skeleton = "skeleton", Reference = "reference";

    private const string Usings = "global using System; global using System.Collections.Generic; global using System.Linq; "
        + "global using ActorLab.Core; global using ActorLab.Exercises; global using Timer = ActorLab.Core.Timer;";

    private static readonly List<(string Task, string Name, string Text)> Sources =
    [
        .. Submission.Tasks.Select(task => (task.Name, Skeleton, File.ReadAllText(Path.Combine(TemplateOf(task.Name), "Solution.cs")))),
        .. Submission.Tasks.Select(task => (task.Name, Reference, ReferenceOf(task.Name))),
        .. Mistake.Plausible.Concat(Mistake.Accidents).Concat(Mistake.Harmless)
            .Select(one => (one.Task, one.Name, one.ApplyTo(ReferenceOf(one.Task)))),
    ];

    private static readonly Lazy<Assembly> Compiled = new(Compile);

    public static string TemplateOf(string task) =>
        Path.Combine(Repository.Root, "src", "Packages", "Templates", "exercise", "tasks", task);

    public static Submission Of(string task, string name) => new(
        Submission.Tasks.Single(known => known.Name == task),
        Compiled.Value.GetType($"S{Sources.FindIndex(one => (one.Task, one.Name) == (task, name))}.Solution")!.GetMethod("RoleAt")!
            .CreateDelegate<Func<Address, Seq<Address>, RoleBinding>>());

    private static string ReferenceOf(string task) => File.ReadAllText(Path.Combine(Repository.Root, "tests", "solutions", $"{task}.cs"));

    private static Assembly Compile()
    {
        var libraries = $"{AppContext.GetData("TRUSTED_PLATFORM_ASSEMBLIES")}".Split(Path.PathSeparator)
            .Where(path => Path.GetFileName(path).Split('.')[0] is "System" or "MemoryPack" or "netstandard")
            .Concat([typeof(Address).Assembly.Location, typeof(IInbox).Assembly.Location]);
        var compilation = CSharpCompilation.Create(
            "Solutions",
            Sources.Select((one, i) => CSharpSyntaxTree.ParseText($"namespace S{i}; {one.Text}", path: $"{one.Task}: {one.Name}"))
                .Append(CSharpSyntaxTree.ParseText(Usings)),
            libraries.Select(path => MetadataReference.CreateFromFile(path)),
            new(OutputKind.DynamicallyLinkedLibrary, optimizationLevel: OptimizationLevel.Release,
                nullableContextOptions: NullableContextOptions.Enable));
        using var image = new MemoryStream();
        var complaints = compilation.Emit(image).Diagnostics.Where(one => one.Severity == DiagnosticSeverity.Error
            || (one.Severity == DiagnosticSeverity.Warning && one.Location.SourceTree?.FilePath.EndsWith(Skeleton) == true)).ToList();
        return complaints.Count == 0 ? Assembly.Load(image.ToArray()) : throw new InvalidOperationException(string.Join('\n', complaints));
    }
}
