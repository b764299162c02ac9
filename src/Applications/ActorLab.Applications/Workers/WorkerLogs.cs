using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// The logs of simulated runs that did not hold. A worker leaves them in the scratch folder, and the lab takes them from there if
/// the run ends undecided: by then the worker may be gone.
/// </summary>
public sealed class WorkerLogs(string scratch)
{
    private const int MaxLines = 5_000;

    /// <param name="seed">Null for a run that did not come to its end.</param>
    /// <param name="lines">The log, which another thread may still be adding to.</param>
    public void Leave(long? seed, IReadOnlyList<LogLine> lines)
    {
        if (Directory.Exists(FolderOf(seed)))
        {
            return;
        }

        try
        {
            var draft = Directory.CreateDirectory($"{FolderOf(seed)}.{Guid.NewGuid():N}").FullName;
            foreach (var node in Enumerable.Range(0, lines.Count).Select(at => lines[at]).OfType<LogLine>().GroupBy(line => line.Node))
            {
                File.WriteAllLines(Path.Combine(draft, $"{node.Key}.log"), node.TakeLast(MaxLines).Select(TextOf));
            }

            Directory.Move(draft, FolderOf(seed));
        }
        catch (IOException)
        {
            // Another worker has left them already, or the disk is full.
        }
    }

    public void Forget(long seed)
    {
        if (Directory.Exists(FolderOf(seed)))
        {
            Directory.Delete(FolderOf(seed), recursive: true);
        }
    }

    /// <summary>Gives an undecided run its logs and its last error, and a report in this folder if it has none.</summary>
    public TestRecord Keep(TestRecord record, string folder)
    {
        if (new[] { FolderOf(record.Seed), FolderOf(null) }.FirstOrDefault(Directory.Exists) is not { } left)
        {
            return record;
        }

        var kept = Directory.CreateDirectory(KeptLogs.FolderIn(record.Folder ?? folder)).FullName;
        foreach (var file in Directory.GetFiles(left))
        {
            KeptLogs.Write(Path.Combine(kept, Path.GetFileName(file)), File.ReadLines(file));
        }

        return record.Folder is null
            ? FailedStart.Keep(record, folder)
            : record with { LastError = record.LastError ?? LoggedErrors.LastIn(KeptLogs.Read(record.Folder)) };
    }

    private static string TextOf(LogLine line) => $"{(DateTime.UnixEpoch.AddMicroseconds(line.At) - World.Epoch).TotalSeconds:0.000} s: "
        + (line.Source == "console" ? line.Text : $"{line.Level} {line.Text}");

    private string FolderOf(long? seed) => Path.Combine(scratch, $"logs{seed}");
}
