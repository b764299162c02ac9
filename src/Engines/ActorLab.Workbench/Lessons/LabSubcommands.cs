using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>
/// The commands of the program <c>lab</c> that a lesson may run. A lesson can come from anybody, so they name no files, and they run in a
/// process of their own in an empty folder. No shell reads them.
/// </summary>
public static class LabSubcommands
{
    private const string Program = "lab";
    private const int MaxLines = 5000;

    private static readonly string[] Commands = ["check", "simulate", "mutants", "experiment"];

    private static readonly string[] Switches =
    [
        "--all", "--any", "--by", "--case", "--clients", "--confirmations", "--crashes", "--drops", "--duplicates", "--duplicating",
        "--example", "--faults", "--fifo", "--gamma", "--help", "--last-delivered", "--level", "--links", "--list", "--lossy",
        "--max-depth", "--max-states", "--no-ops-stay", "--nodes", "--one-copy", "--property", "--quiet", "--races", "--rate",
        "--replicas", "--runs", "--samples", "--seconds", "--seed", "--set", "--share", "--shares", "--strategy",
        "--symmetry", "--time", "--valency",
    ];

    public static bool IsLabCommand(string line) => line.Split((char[]?)null, 2)[0] == Program;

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

    /// <summary>The words after each use of a switch, up to the next switch.</summary>
    public static IEnumerable<string> ValuesOf(string name, List<string> words) => words.Index()
        .Where(word => word.Item == name)
        .SelectMany(word => words.Skip(word.Index + 1).TakeWhile(value => !value.StartsWith('-')));

    /// <summary>What a lesson sees of the lines that a command wrote.</summary>
    public static IReadOnlyList<Output> OutputsOf(IEnumerable<string> lines, IEnumerable<string> errors, int exitCode) =>
    [
        .. Shown(lines).Select(text => new Output.Line([text])),
        .. Shown(errors).Select(text => new Output.Error(text)),
        new Output.Exit(exitCode),
    ];

    /// <summary>Leaves out progress, and the advice to replay a file, because that file is deleted with the folder.</summary>
    private static IEnumerable<string> Shown(IEnumerable<string> lines) => lines
        .Where(line => !line.StartsWith("... ", StringComparison.Ordinal) && !line.Contains("; lab replay ", StringComparison.Ordinal))
        .Take(MaxLines);
}
