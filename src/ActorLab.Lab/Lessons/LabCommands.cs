using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>
/// The commands of the program <c>lab</c> that a lesson may run. A lesson can come from anybody, so they name no files, and they run in a
/// process of their own in an empty folder. No shell reads them.
/// </summary>
internal static class LabCommands
{
    private const string Program = "lab";
    private const int MaxLines = 5000;

    private static readonly string[] Commands = ["check", "simulate", "mutants", "experiment"];

    private static readonly string[] Switches =
    [
        "--all", "--any", "--by", "--case", "--clients", "--confirmations", "--crashes", "--drops", "--duplicates", "--duplicating",
        "--example", "--faults", "--fifo", "--gamma", "--help", "--last-delivered", "--level", "--links", "--list", "--lossy",
        "--max-depth", "--max-states", "--no-ops-stay", "--nodes", "--one-copy", "--property", "--quiet", "--races", "--rate",
        "--replicas", "--runs", "--samples", "--seconds", "--seed", "--seeds", "--set", "--share", "--shares", "--strategy",
        "--symmetry", "--time", "--valency",
    ];

    public static bool IsOne(string line) => line.Split((char[]?)null, 2)[0] == Program;

    /// <returns>A sentence if a lesson may not run these words, which begin with <c>lab</c>; otherwise null.</returns>
    public static string? WhyNot(IReadOnlyList<string> words)
    {
        if (words.Count < 2 || !Commands.Contains(words[1]))
        {
            return $"Of the program lab, a lesson runs only {string.Join(", ", Commands)}.";
        }

        return words.FirstOrDefault(word => word.StartsWith('-') && !Switches.Contains(word.Split('=')[0])) is { } other
            ? $"A lesson cannot use the switch {SafeText.Shorten(other.Split('=')[0], 40)}. It can use {string.Join(", ", Switches)}."
            : words.FirstOrDefault(word => word.AsSpan().ContainsAny('/', '\\', '@')) is { } path
                ? $"A lesson names no files, and \"{SafeText.Shorten(path, 60)}\" looks like one."
                : null;
    }

    /// <summary>Runs one to its end, or kills it and all that it started.</summary>
    /// <returns>Its lines, and then its exit code.</returns>
    /// <exception cref="BadInput">A lesson may not run it.</exception>
    public static async Task<IReadOnlyList<Output>> Run(string line, CancellationToken stopped)
    {
        var words = CommandLine.Split(line);
        var start = WhyNot(words) is { } why ? throw new BadInput(why) : OwnProgram.StartInfo(words.Skip(1));
        var folder = Directory.CreateTempSubdirectory("actorlab-lesson-");
        start.WorkingDirectory = start.Environment["TMPDIR"] = folder.FullName;
        try
        {
            using var process = ChildProcesses.Start(start);
            await using var kill = stopped.Register(() => ChildProcesses.End(process));
            process.StandardInput.Close();
            var errors = Lines(process.StandardError);
            var lines = await Lines(process.StandardOutput).ConfigureAwait(false);
            await process.WaitForExitAsync(CancellationToken.None).ConfigureAwait(false);
            ChildProcesses.End(process);
            stopped.ThrowIfCancellationRequested();
            return
            [
                .. lines.Select(text => new Output.Line([text])),
                .. (await errors.ConfigureAwait(false)).Select(text => new Output.Error(text)),
                new Output.Exit(process.ExitCode),
            ];
        }
        finally
        {
            folder.Delete(recursive: true);
        }
    }

    /// <summary>Without progress, and without the advice to replay a file, which goes with the folder.</summary>
    private static async Task<List<string>> Lines(StreamReader reader)
    {
        var lines = new List<string>();
        while (await reader.ReadLineAsync().ConfigureAwait(false) is { } line)
        {
            if (lines.Count < MaxLines && line.Length > 0 && !line.StartsWith("... ", StringComparison.Ordinal)
                && !line.Contains("; lab replay ", StringComparison.Ordinal))
            {
                lines.Add(line);
            }
        }

        return lines;
    }
}
