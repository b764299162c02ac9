using System.Diagnostics;
using System.Text;
using System.Text.Json.Nodes;

namespace ActorLab.Testing;

/// <summary><c>lab test</c> from a test: real processes, a workload, seeded faults and a verdict.</summary>
/// <example>
/// <code>
/// var run = await LabTest.Run(typeof(LockAlgorithm), "mylock", "--faults", "slow,delay", "--time", "10s");
/// run.RequireHolds();
/// </code>
/// </example>
public static class LabTest
{
    /// <summary>
    /// Runs <c>lab test</c>. Unless the arguments say otherwise, runs are kept in <c>lab-tests</c> beside the test's assembly, and a failing
    /// one is not made short.
    /// </summary>
    /// <param name="program">Any type of the program that calls <c>Lab.Run</c>. Its processes are the nodes.</param>
    /// <param name="arguments">What follows <c>lab test</c>, a word each.</param>
    /// <exception cref="SpecFailure">The arguments make no sense, or the type is not of a program.</exception>
    public static Task<LabTestResult> Run(Type program, params string[] arguments) => Start(program,
    [
        "test", .. arguments, "--json",
        .. Unless(arguments, "--out", Path.Combine(AppContext.BaseDirectory, "lab-tests")), .. Unless(arguments, "--shrink-time", "0"),
    ]);

    /// <summary>Runs <c>lab replay</c> on the shrunk run of a failure, which takes no cluster. It is broken if the violation recurs.</summary>
    /// <param name="program">As for <see cref="Run"/>.</param>
    /// <param name="file">Such as <see cref="LabTestResult.Replay"/>.</param>
    /// <exception cref="SpecFailure">The file is no run of this program.</exception>
    public static Task<LabTestResult> Replay(Type program, string file) => Start(program, ["replay", file]);

    private static string[] Unless(string[] arguments, string name, string value) =>
        arguments.Any(word => word == name || word.StartsWith($"{name}=", StringComparison.Ordinal)) ? [] : [name, value];

    private static async Task<LabTestResult> Start(Type program, string[] arguments)
    {
        // Precompiled code of a package is loaded from a subfolder, where the program's settings are not.
        var library = Path.Combine(AppContext.BaseDirectory, Path.GetFileName(program.Assembly.Location));
        if (program.Assembly.EntryPoint is null || !File.Exists(Path.ChangeExtension(library, ".runtimeconfig.json")))
        {
            throw new SpecFailure($"{program.Name} is not in a program: name a type of the project that calls Lab.Run, and reference that project.");
        }

        var root = Path.Combine(System.Runtime.InteropServices.RuntimeEnvironment.GetRuntimeDirectory(), "..", "..", "..");
        using var process = Process.Start(new ProcessStartInfo(Path.GetFullPath(Path.Combine(root, "dotnet")), [library, .. arguments])
        {
            RedirectStandardOutput = true,
            RedirectStandardError = true,
            StandardOutputEncoding = Encoding.UTF8,
            StandardErrorEncoding = Encoding.UTF8,
        })!;
        var (output, errors) = (process.StandardOutput.ReadToEndAsync(), process.StandardError.ReadToEndAsync());
        await process.WaitForExitAsync().ConfigureAwait(false);
        var isJson = (await output.ConfigureAwait(false)).Split('\n', StringSplitOptions.TrimEntries).ToLookup(line => line.StartsWith("{\"", StringComparison.Ordinal));
        var troubles = (await errors.ConfigureAwait(false)).Split('\n', StringSplitOptions.TrimEntries).Where(line => !line.StartsWith("... ", StringComparison.Ordinal));
        var text = string.Join('\n', isJson[false].Concat(troubles).Where(line => line.Length > 0));
        var runs = isJson[true].Select(line => JsonNode.Parse(line)!).ToList();
        var worst = runs.Find(run => (int?)run["exit"] == process.ExitCode) ?? runs.LastOrDefault();
        return process.ExitCode is 0 or 1 or 3
            ? new LabTestResult(process.ExitCode, text, (string?)worst?["failure"], (string?)worst?["folder"], (string?)worst?["replay"])
            : throw new SpecFailure(text);
    }
}

/// <summary>What came of <see cref="LabTest"/>.</summary>
public sealed class LabTestResult
{
    private readonly int _exit;

    internal LabTestResult(int exit, string output, string? failure, string? folder, string? replay) =>
        (_exit, Output, Failure, Folder, Replay) = (exit, output, failure, folder, replay);

    /// <summary>What the command printed, with the one that runs it again.</summary>
    public string Output { get; }

    /// <summary>The judge or property that broke first in a run on processes; null if none did.</summary>
    public string? Failure { get; }

    /// <summary>Where the report, the plan and the history are; null if they were not written.</summary>
    public string? Folder { get; }

    /// <summary>The file of the shrunk run; null unless <c>--shrink-time</c> was given and the simulator failed too.</summary>
    public string? Replay { get; }

    /// <exception cref="SpecFailure">Something broke, or the verdict is undecided.</exception>
    public void RequireHolds() => Require(_exit == 0, "It did not hold.");

    /// <summary>For a mutant, or a bug that is known.</summary>
    /// <exception cref="SpecFailure">Nothing broke.</exception>
    public void RequireBroken() => Require(_exit == 1, "Nothing broke.");

    private void Require(bool condition, string otherwise)
    {
        if (!condition)
        {
            throw new SpecFailure($"{otherwise}\n{Output}");
        }
    }
}
