using System.Text.RegularExpressions;
using ActorLab.Cluster;
using ActorLab.Console;

namespace ActorLab.Controller;

/// <summary>What labs write into their data folder, by name: <c>--fresh</c> deletes that and nothing else.</summary>
public static partial class LabFiles
{
    public const string Lock = Console.FolderLab.LockFile;
    public const string Log = "lab.log";
    public const string Traces = "traces";
    public const string Output = "output";
    public const string Feeds = "turns";

    /// <summary>The databases and local files of a user's application or program, under names that are not the lab's to know.</summary>
    public const string Application = "application-data";

    /// <summary>The folders in it that are a lab's.</summary>
    public static IEnumerable<string> Folders(string root) => Directory.EnumerateDirectories(root)
        .Where(path => Path.GetFileName(path) is Traces or Output or Feeds or Application || NodeName().IsMatch(Path.GetFileName(path)));

    /// <summary>Deletes all that labs wrote there. Other files beside it stay.</summary>
    /// <exception cref="BadInput">One of the lab's folders holds something else: nothing is deleted.</exception>
    public static void Delete(string root)
    {
        var folders = Folders(root).ToList();
        if (folders.Select(Strange).FirstOrDefault(path => path is not null) is { } strange)
        {
            throw new BadInput($"--fresh deleted nothing, because no lab created {strange}. Move it away, or name another folder with --data.");
        }

        folders.ForEach(folder => Directory.Delete(folder, recursive: true));
        foreach (var file in Directory.EnumerateFiles(root).Where(file => TopFile().IsMatch(Path.GetFileName(file))).ToList())
        {
            File.Delete(file);
        }
    }

    /// <summary>The first thing in one of the lab's folders that no lab put there; null for none.</summary>
    private static string? Strange(string folder) => new DirectoryInfo(folder).LinkTarget is not null
        ? null // only the link is deleted
        : Path.GetFileName(folder) switch
        {
            Application => null,
            Traces => Other(folder, path => File.Exists(path) && IsTrace(path)),
            Feeds => Other(folder, path => File.Exists(path) && Path.GetExtension(path) == Cluster.FeedFiles.Extension),
            Output => Other(folder, path => File.Exists(path) && OutputFile().IsMatch(Path.GetFileName(path))),
            _ => Other(folder, path => File.Exists(path) ? NodeFile().IsMatch(Path.GetFileName(path)) : Path.GetFileName(path) is "logs" or "clocks")
                ?? Other(Path.Combine(folder, "logs"), path => File.Exists(path) && LogFile().IsMatch(Path.GetFileName(path)))
                ?? Other(Path.Combine(folder, "clocks"), path => File.Exists(path) && Path.GetFileName(path).Contains("%20", StringComparison.Ordinal)),
        };

    private static string? Other(string folder, Func<string, bool> isOwn) =>
        Directory.Exists(folder) ? Litter.Besides(folder).Order(StringComparer.Ordinal).FirstOrDefault(path => !isOwn(path)) : null;

    /// <summary>Users name the traces that they save, so these are known by how they begin.</summary>
    private static bool IsTrace(string path)
    {
        if (DiagramName().IsMatch(Path.GetFileName(path)))
        {
            return true;
        }

        using var reader = new StreamReader(path);
        var first = new char[TraceBegins.Length];
        var read = reader.ReadBlock(first);
        return read == 0 || TraceBegins.AsSpan().SequenceEqual(first.AsSpan(0, read));
    }

    /// <summary>The first field of a <see cref="TraceLine"/>.</summary>
    private const string TraceBegins = "{\"index\":";

    [GeneratedRegex(@"^n[1-9]\z")]
    private static partial Regex NodeName();

    [GeneratedRegex(@"^(lab\.json(\.\d+\.new)?|lab\.log|entities\.db(-wal|-shm|-journal)?|lab\.pfx(\.[a-z0-9]{8}\.[a-z0-9]{3})?)\z")]
    private static partial Regex TopFile();

    [GeneratedRegex(@"^n[1-9](\.1)?\.log\z")]
    private static partial Regex OutputFile();

    [GeneratedRegex(@"^(node\.json|node\.lock|(node\.id|incarnation)(\.new)?|journal\.db(-wal|-shm|-journal)?|.+\.recording(\.\d+)?\.jsonl)\z")]
    private static partial Regex NodeFile();

    [GeneratedRegex(@"^(n[1-9](_\d+)?\.clef|\d{15}\.jsonl)\z")]
    private static partial Regex LogFile();

    [GeneratedRegex(@"^[a-z]+-\d{6}-\d{3}\.html\z")]
    private static partial Regex DiagramName();
}
