using System.Text.RegularExpressions;
using Microsoft.CodeAnalysis.CSharp;
using Microsoft.CodeAnalysis.CSharp.Syntax;

namespace ActorLab.Playground;

/// <summary>Makes a program of xunit's tests: their project gets a <c>Main</c> that has the engine run them.</summary>
public static class TestProjects
{
    public const string MainType = "ActorLabTestsMain";

    public const string MainClass = $"static class {MainType} "
        + "{ static System.Threading.Tasks.Task<int> Main() => global::ActorLab.Playground.TestProjects.Run(); }";

    private static readonly string[] OfXunit2 = ["Akka.TestKit.Xunit2", "xunit.abstractions", "xunit.assert", "xunit.core"];

    private static readonly string[] OfXunit3 =
        ["Akka.TestKit.Xunit", "xunit.v3.assert", "xunit.v3.common", "xunit.v3.core", "Microsoft.Bcl.AsyncInterfaces"];

    /// <summary>Each is given to the compiler if the source names it.</summary>
    private static readonly string[] OfModules = ["Akka.Hosting.TestKit", "Akka.Persistence.TestKit", "Akka.Streams.TestKit"];

    /// <summary>The site puts these into a pack that only tests load.</summary>
    public static string[] Libraries { get; } =
    [
        "Akka.TestKit", .. OfXunit2, .. OfXunit3, .. OfModules, "xunit.execution.dotnet", "Nito.AsyncEx.Tasks", "Nito.AsyncEx.Context",
        "Nito.AsyncEx.Coordination", "Nito.Collections.Deque", "Nito.Disposables",
    ];

    /// <summary>Runs the tests of the running process, and gives its exit code. The engine sets it.</summary>
    public static Func<Task<int>> Run { get; set; } = null!;

    /// <summary>The tests of another framework, and projects of .NET Framework, are left out.</summary>
    public static bool CanRun(ProgramProject tests) =>
        tests.HasSdk && tests.Packages.Exists(package => package.Name.Contains("xunit", StringComparison.OrdinalIgnoreCase));

    /// <summary>Whether pasted files have tests, and nothing else that could start.</summary>
    public static bool AreOnlyTests(string[] sources) => Array.Exists(sources, text => Regex.IsMatch(text, @"\[(Xunit\.)?(Fact|Theory)\b"))
        && !Array.Exists(sources, text => Regex.IsMatch(text, @"\bMain\s*\(") || HasTopLevelStatements(text));

    /// <summary>xunit's templates import its namespace, so a pasted file may lack that line.</summary>
    public static ProgramProject AsProgram(ProgramProject tests) => tests with
    {
        IsExecutable = true,
        IsTest = true,
        MainType = MainType,
        Usings = tests.HasSdk ? tests.Usings : [.. tests.Usings, "Xunit"],
    };

    /// <summary>The two versions of xunit have types of the same names, so the compiler gets one of them.</summary>
    /// <param name="projects">All that are compiled.</param>
    /// <param name="source">Of all of them.</param>
    public static string[] LibrariesOf(List<ProgramProject> projects, string source)
    {
        if (!projects.Exists(project => project.IsTest) && !source.Contains("Akka.TestKit", StringComparison.Ordinal))
        {
            return [];
        }

        var packages = projects.SelectMany(project => project.Packages).Select(package => package.Name).ToList();
        var isVersion2 = packages.Contains("xunit") || Regex.IsMatch(source, @"Akka\.TestKit\.Xunit2|Xunit\.Abstractions");
        var modules = OfModules.Where(name => source.Contains(name, StringComparison.Ordinal));
        return ["Akka.TestKit", .. isVersion2 ? OfXunit2 : OfXunit3, .. modules];
    }

    /// <summary>
    /// The engine that runs a program uses this class without the compiler. A lambda over the compiler's types would keep all lambdas
    /// of the class from loading there.
    /// </summary>
    private static bool HasTopLevelStatements(string text) =>
        CSharpSyntaxTree.ParseText(text).GetRoot().ChildNodes().OfType<GlobalStatementSyntax>().Any();
}
