using System.Diagnostics;
using System.Text.Json.Nodes;
using ActorLab.Cluster;

namespace ActorLab.Testing;

/// <summary>Runs <c>lab test</c> from a test: real processes, a workload, seeded faults and a verdict.</summary>
/// <example>
/// <code>
/// var run = await LabTest.Run(typeof(LockAlgorithm), "mylock", "--faults", "slow,delay", "--time", "10s");
/// run.RequireHolds();
/// </code>
/// </example>
public static class LabTest
{
    private const int MaxOutputLetters = 1 << 28;

    /// <summary>
    /// Runs <c>lab test</c>. Unless the arguments say otherwise, runs are kept in <c>lab-tests</c> next to the test assembly, and a failing
    /// run is not shrunk.
    /// </summary>
    /// <param name="program">Any type in the program that calls <c>Lab.Run</c>. The nodes run as processes of that program.</param>
    /// <param name="arguments">The command-line arguments after <c>lab test</c>, one per string.</param>
    /// <exception cref="SpecFailure">The arguments are invalid, or the type is not in an executable project.</exception>
    public static Task<LabTestResult> Run(Type program, params string[] arguments) => Start([LibraryOf(program), .. Test(arguments)]);

    /// <summary>Runs <c>lab test --app</c> on your own Akka.NET application. Runs are kept as by <see cref="Run(Type, string[])"/>.</summary>
    /// <typeparam name="TApp">Describes the application. Its project must reference the application's.</typeparam>
    /// <param name="arguments">The other switches of <c>lab test</c>, a word each.</param>
    /// <exception cref="SpecFailure">The arguments make no sense, or the application does not start.</exception>
    public static Task<LabTestResult> Run<TApp>(params string[] arguments)
        where TApp : Agent.ClusterApp => StartLab(typeof(TApp), Test(["--app", DescriptionOf<TApp>(), .. arguments]));

    /// <summary>
    /// Runs <c>lab simulate --app</c>: your application in virtual time, from seeds. A failure's message has the seed, the story of the
    /// shrunk run, and the command that replays it.
    /// </summary>
    /// <typeparam name="TApp">Describes the application. Its project must reference the application's.</typeparam>
    /// <param name="arguments">The other switches of <c>lab simulate</c>, a word each, such as <c>"--runs", "100"</c>.</param>
    /// <exception cref="SpecFailure">The arguments make no sense.</exception>
    public static Task<LabTestResult> Simulate<TApp>(params string[] arguments)
        where TApp : Agent.ClusterApp => StartLab(typeof(TApp), Kept("simulate", ["--app", DescriptionOf<TApp>(), .. arguments]));

    /// <summary>Like <see cref="Simulate"/>, for an application that the arguments name by its path. The lab builds it.</summary>
    /// <typeparam name="TTests">Any type of the calling test project.</typeparam>
    /// <param name="arguments">The switches of <c>lab simulate</c>, a word each, with <c>--app</c> among them.</param>
    /// <exception cref="SpecFailure">The arguments make no sense, or the application does not build.</exception>
    public static Task<LabTestResult> SimulateApp<TTests>(params string[] arguments) => StartLab(typeof(TTests), Kept("simulate", arguments));

    /// <summary>Runs one test of local actors under many schedules, in virtual time, as <c>lab simulate --test</c> does.</summary>
    /// <typeparam name="TTests">The class of the test. It may derive from Akka's <c>TestKit</c>.</typeparam>
    /// <param name="method">The name of a method without parameters, which throws if something is wrong.</param>
    /// <param name="runs">How many schedules.</param>
    /// <exception cref="SpecFailure">There is no such method.</exception>
    public static Task<LabTestResult> Explore<TTests>(string method, int runs = 1_000) => StartLab(
        typeof(TTests),
        Kept("simulate", ["--app", LibraryOf(typeof(TTests)), "--test", $"{typeof(TTests).FullName}.{method}", "--runs", $"{runs}"]));

    /// <summary>
    /// Runs <c>lab replay</c> on the shrunk run of a failure, without a cluster. The result counts as broken if the violation recurs.
    /// </summary>
    /// <param name="program">Any type in the program that calls <c>Lab.Run</c>.</param>
    /// <param name="file">The file to replay, such as <see cref="LabTestResult.Replay"/>.</param>
    /// <exception cref="SpecFailure">The file is not a run of this program.</exception>
    public static Task<LabTestResult> Replay(Type program, string file) => Start([LibraryOf(program), "replay", file]);

    /// <summary>
    /// Runs <c>lab replay</c> on the <c>run.json</c> of a simulated application. If the steps differ from the file's, as they do after a
    /// change, its faults and operations are played under 100 schedules. The result counts as broken if one of them fails.
    /// </summary>
    /// <typeparam name="TTests">Any type of the calling test project.</typeparam>
    /// <param name="file">A kept run, which names its application by a path relative to itself.</param>
    public static Task<LabTestResult> Replay<TTests>(string file) => StartLab(typeof(TTests), ["replay", file, "--yes"]);

    /// <summary>Runs <c>lab simulate --tests</c> on all rows of one test.</summary>
    internal static Task<LabTestResult> SimulateTest(Type tests, string method, int runs) => StartLab(tests, Kept(
        "simulate",
        ["--tests", LibraryOf(tests), "--filter", $"FullyQualifiedName={tests.FullName}.{method}", "--runs", $"{runs}"]));

    private static string[] Test(string[] arguments) => Kept("test", [.. arguments, .. Unless(arguments, "--shrink-time", "0")]);

    private static string[] Kept(string command, string[] arguments) =>
        [command, .. arguments, "--json", .. Unless(arguments, "--out", Path.Combine(AppContext.BaseDirectory, "lab-tests"))];

    private static string DescriptionOf<TApp>() => $"{LibraryOf(typeof(TApp))}#{typeof(TApp).FullName}";

    /// <summary>The lab's own program, with the packages of a test project.</summary>
    private static Task<LabTestResult> StartLab(Type ofTests, string[] arguments) => Start(
    [
        "exec", "--runtimeconfig", Path.ChangeExtension(LibraryOf(ofTests), ".runtimeconfig.json"),
        "--depsfile", Path.ChangeExtension(LibraryOf(ofTests), ".deps.json"), Path.Combine(AppContext.BaseDirectory, "lab.dll"), .. arguments,
    ]);

    private static string[] Unless(string[] arguments, string name, string value) =>
        arguments.Any(word => word == name || word.StartsWith($"{name}=", StringComparison.Ordinal)) ? [] : [name, value];

    private static string LibraryOf(Type program)
    {
        // Precompiled code of a package is loaded from a subfolder, where the program's settings are not.
        var library = Path.Combine(AppContext.BaseDirectory, Path.GetFileName(program.Assembly.Location));
        if (program.Assembly.EntryPoint is null || !File.Exists(Path.ChangeExtension(library, ".runtimeconfig.json")))
        {
            throw new SpecFailure($"{program.Name} is not in a program: name a type of the project that calls Lab.Run, and reference that project.");
        }

        return library;
    }

    private static async Task<LabTestResult> Start(string[] arguments)
    {
        var root = Path.Combine(System.Runtime.InteropServices.RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "..");
        var start = new ProcessStartInfo(Path.GetFullPath(Path.Combine(root, "dotnet")), arguments);
        var result = await ChildProcesses.Run(start, CancellationToken.None, maxLetters: MaxOutputLetters).ConfigureAwait(false);
        var isJson = result.Output.Select(line => line.Trim()).ToLookup(line => line.StartsWith("{\"", StringComparison.Ordinal));
        var troubles = result.Errors.Select(line => line.Trim()).Where(line => !line.StartsWith("... ", StringComparison.Ordinal));
        var text = string.Join('\n', isJson[false].Concat(troubles).Where(line => line.Length > 0));
        var runs = isJson[true].Select(line => JsonNode.Parse(line)!).ToList();
        var worst = runs.Find(run => (int?)run["exit"] == result.ExitCode) ?? runs.LastOrDefault();
        return result.ExitCode is 0 or 1 or 3
            ? new LabTestResult(result.ExitCode, text, (string?)worst?["failure"], (string?)worst?["folder"], (string?)worst?["replay"])
            : throw new SpecFailure(text);
    }
}

/// <summary>The result of a <see cref="LabTest"/> run.</summary>
public sealed class LabTestResult
{
    private readonly int _exit;

    internal LabTestResult(int exit, string output, string? failure, string? folder, string? replay) =>
        (_exit, Output, Failure, Folder, Replay) = (exit, output, failure, folder, replay);

    /// <summary>What the command printed, including the command that reproduces the run.</summary>
    public string Output { get; }

    /// <summary>The name of the first judge or property that failed in a run on processes; null if none did.</summary>
    public string? Failure { get; }

    /// <summary>The folder with the report, the fault plan and the history; null if they were not written.</summary>
    public string? Folder { get; }

    /// <summary>The file of the shrunk run; null unless <c>--shrink-time</c> was given and the simulator failed too.</summary>
    public string? Replay { get; }

    /// <summary>Asserts that the run passed.</summary>
    /// <exception cref="SpecFailure">A property was violated, or the verdict is undecided.</exception>
    public void RequireHolds() => Require(_exit == 0, "It did not hold.");

    /// <summary>Asserts that the run found a violation, as it should for a mutant or a known bug.</summary>
    /// <exception cref="SpecFailure">The run passed, or the verdict is undecided.</exception>
    public void RequireBroken() => Require(_exit == 1, "It was not found to be broken.");

    private void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new SpecFailure($"{otherwise}\n{Output}\nIts paths begin in {Environment.CurrentDirectory}.");
        }
    }
}
