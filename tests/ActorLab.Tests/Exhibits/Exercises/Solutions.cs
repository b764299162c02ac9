using System.Reflection;
using ActorLab.Exercises;
using ActorLab.Tests.Architecture;
using Microsoft.CodeAnalysis.CSharp;

namespace ActorLab.Tests.Lab;

/// <summary>The skeletons and the solutions that have a name, compiled once.</summary>
internal static class Solutions
{
    public const string Skeleton = "skeleton", Reference = "reference", Alternative = "alternative";

    private static readonly List<(string Task, string Name, string Text)> Sources =
    [
        .. Submission.Tasks.Select(task => (task.Name, Skeleton, File.ReadAllText(Path.Combine(TemplateOf(task.Name), "Solution.cs")))),
        .. Submission.Tasks.Select(task => (task.Name, Reference, ReferenceOf(task.Name))),
        .. TasksWithAlternative.Select(task => (task, Alternative, Read($"alternative/{task}.cs"))),
        .. Mistake.Plausible.Concat(Mistake.Accidents).Concat(Mistake.Harmless)
            .Select(one => (one.Task, one.Name, one.ApplyTo(ReferenceOf(one.Task)))),
    ];

    private static readonly Lazy<Assembly> Compiled = new(Compile);

    /// <summary>The tasks that have a second correct solution, of another design.</summary>
    public static IEnumerable<string> TasksWithAlternative => Directory
        .EnumerateFiles(Path.Combine(Repository.Root, "tests", "fixtures", "solutions", "alternative"), "*.cs")
        .Select(file => Path.GetFileNameWithoutExtension(file));

    public static string TemplateOf(string task) =>
        Path.Combine(Repository.Root, "src", "Packages", "Templates", "exercise", "tasks", task);

    public static Submission Of(string task, string name) =>
        StudentCompiler.SubmissionIn(Compiled.Value, $"S{Sources.FindIndex(one => (one.Task, one.Name) == (task, name))}", task);

    public static string ReferenceOf(string task) => Read($"{task}.cs");

    /// <summary>The text of a file in <c>tests/fixtures/solutions</c>.</summary>
    public static string Read(string file) => File.ReadAllText(Path.Combine(Repository.Root, "tests", "fixtures", "solutions", file));

    private static Assembly Compile()
    {
        var trees = Sources.Select((one, i) => CSharpSyntaxTree.ParseText($"namespace S{i}; {one.Text}", path: $"{one.Task}: {one.Name}"));
        return StudentCompiler.Load(
            StudentCompiler.Prepare("Solutions", trees), warning => warning.Location.SourceTree?.FilePath.EndsWith(Skeleton) == true);
    }
}
