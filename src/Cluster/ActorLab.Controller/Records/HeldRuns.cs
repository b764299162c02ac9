using System.Globalization;
using ActorLab.Checking;

namespace ActorLab.Controller;

/// <summary>
/// Keeps runs that held from piling up. A command that has finished such a run leaves a note in its folder, with the folder's path and
/// a list of its files. A later command deletes only a folder that is exactly as its note says. So it spares a run that is still being
/// written, a run of an earlier release, and one that the user has changed, copied or renamed.
/// </summary>
public static class HeldRuns
{
    public const string Note = "disposable.txt";

    /// <summary>How many runs that held are kept of each test, besides those of the command that has just ended.</summary>
    public const int KeptPerTest = 10;

    private const string Heading = "This run held, so the lab will delete it after later ones. To keep it, delete this file.";

    /// <summary>Marks a command's runs that held as disposable, and deletes older ones of the same tests. Never throws.</summary>
    /// <param name="records">The runs of a command that has ended, and whose folder the user did not name.</param>
    public static void Prune(IEnumerable<TestRecord> records)
    {
        var folders = records.Where(record => record.Verdict == VerdictKind.Holds).Select(record => record.Folder).OfType<string>();
        foreach (var ofTest in folders.Select(Path.GetFullPath).GroupBy(folder => Path.GetDirectoryName(folder)!))
        {
            foreach (var folder in ofTest)
            {
                IgnoringFileErrors(() => MarkDisposable(new DirectoryInfo(folder)));
            }

            IgnoringFileErrors(() => DeleteOld(ofTest.Key, spared: [.. ofTest]));
        }
    }

    /// <summary>The lab writes the result last, so a later file is the user's.</summary>
    private static void MarkDisposable(DirectoryInfo run)
    {
        var finished = File.GetLastWriteTimeUtc(Path.Combine(run.FullName, TestFolder.Result));
        if (EntriesOf(run).TrueForAll(entry => entry.LinkTarget is null && entry.LastWriteTimeUtc <= finished))
        {
            File.WriteAllText(Path.Combine(run.FullName, Note), NoteFor(run));
        }
    }

    private static void DeleteOld(string test, HashSet<string> spared)
    {
        // A folder's name begins with the time of its run.
        var old = Directory.GetDirectories(test).Where(run => !spared.Contains(run) && File.Exists(Path.Combine(run, Note)))
            .OrderDescending(StringComparer.Ordinal).Skip(KeptPerTest).ToHashSet();
        if (old.Count == 0)
        {
            return;
        }

        foreach (var ofCommand in TestFolder.ReadTest(test, unreadable: _ => { }).GroupBy(record => record.Command))
        {
            // Without the last run that held, lab test --list would say that a failure before it is still there.
            var held = ofCommand.Where(record => record.Verdict == VerdictKind.Holds).OrderBy(record => record.Began).ToList();
            var hasFailed = ofCommand.Any(record => record.Verdict == VerdictKind.Violated);
            foreach (var folder in held.SkipLast(hasFailed ? 1 : 0).Select(record => record.Folder!).Where(old.Contains))
            {
                IgnoringFileErrors(() => DeleteIfUnchanged(new DirectoryInfo(folder)));
            }
        }
    }

    private static void DeleteIfUnchanged(DirectoryInfo run)
    {
        var note = new FileInfo(Path.Combine(run.FullName, Note));
        var expected = NoteFor(run);
        if (run.LinkTarget is null && note.Length <= 4L * expected.Length && File.ReadAllText(note.FullName) == expected)
        {
            File.Delete(Path.Combine(run.FullName, TestFolder.Result)); // first, because a folder that has one is whole
            run.Delete(recursive: true);
        }
    }

    private static string NoteFor(DirectoryInfo run)
    {
        var lines = EntriesOf(run).Select(entry => Path.GetRelativePath(run.FullName, entry.FullName)
            + (entry is FileInfo file ? string.Create(CultureInfo.InvariantCulture, $" {file.Length} {file.LastWriteTimeUtc:O}") : ""));
        return $"{Heading}\n{run.FullName}\n{string.Join('\n', lines.Order(StringComparer.Ordinal))}\n";
    }

    private static List<FileSystemInfo> EntriesOf(DirectoryInfo run) =>
        [.. run.GetFileSystemInfos("*", SearchOption.AllDirectories).Where(entry => entry.FullName != Path.Combine(run.FullName, Note))];

    private static void IgnoringFileErrors(Action work)
    {
        try
        {
            work();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // Another lab was faster, or the run is read-only. One that stays only costs room.
        }
    }
}
