using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Workbench;

namespace ActorLab.Controller;

/// <summary>The nodes' logs in the folder of an undecided run. They are often the only clue, and a temporary lab deletes its own.</summary>
public sealed class KeptLogs(Supervisor supervisor, DataFolder data, CentralLog logs)
{
    public const string Name = "node-logs";

    private const int MaxBytes = 1 << 20;

    public static string FolderIn(string run) => Path.Combine(run, Name);

    /// <summary>Does a run, and keeps the logs if it is undecided or throws.</summary>
    public async Task<RunResult> UnlessDecided(string folder, Func<Task<RunResult>> run)
    {
        RunResult? result = null;
        try
        {
            result = await run().ConfigureAwait(false);
            return result;
        }
        finally
        {
            if (result is null or { Verdict: VerdictKind.Undecided })
            {
                await Keep(folder).ConfigureAwait(false);
            }
        }
    }

    /// <summary>Writes what each node logged to <c>n1.log</c> and so on, and the end of what it printed to <c>n1.out</c>.</summary>
    public async Task Keep(string folder)
    {
        try
        {
            var kept = Directory.CreateDirectory(FolderIn(folder)).FullName;
            foreach (var node in supervisor.Names)
            {
                Write(Path.Combine(kept, $"{node}.out"), EndOf(data.NodeOutput(node)));
            }

            var logged = await logs.Read(0, CancellationToken.None).ConfigureAwait(false);
            foreach (var node in logged.Lines.GroupBy(line => line.Node))
            {
                Write(Path.Combine(kept, $"{node.Key}.log"), node.Select(TextOf));
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Writing the report fails for the same reason, and says so.
        }
    }

    /// <summary>The lines are masked together, because a key may have several.</summary>
    public static void Write(string path, IEnumerable<string> lines) =>
        File.WriteAllText(path, Secrets.Hide(string.Concat(lines.Select(line => line + Environment.NewLine))));

    /// <summary>The end of each kept file, as lines without a time or a level.</summary>
    public static List<LogLine> Read(string folder) => !Directory.Exists(FolderIn(folder)) ? [] :
    [
        .. from file in Directory.GetFiles(FolderIn(folder)).Order(StringComparer.Ordinal)
           where Path.GetExtension(file) is ".log" or ".out"
           from line in EndOf(file)
           select new LogLine(0, Path.GetFileNameWithoutExtension(file), "", "", line),
    ];

    private static string TextOf(LogLine line) =>
        $"{DateTimeOffset.UnixEpoch.AddMicroseconds(line.At).ToLocalTime():HH:mm:ss.fff} {line.Level} {line.Source} {line.Text}";

    private static string[] EndOf(string path)
    {
        if (!File.Exists(path))
        {
            return [];
        }

        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
        file.Position = Math.Max(0, file.Length - MaxBytes);
        using var text = new StreamReader(file);
        return text.ReadToEnd().Split(['\r', '\n'], StringSplitOptions.RemoveEmptyEntries);
    }
}
