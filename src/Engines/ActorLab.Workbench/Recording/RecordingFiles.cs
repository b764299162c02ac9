using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>Finds the recordings that a user names, one by one or as the folder of a lab.</summary>
public static class RecordingFiles
{
    public static bool Takes(IReadOnlyList<string> paths) =>
        paths.Any(path => Directory.Exists(path) || path.EndsWith(".jsonl", StringComparison.Ordinal));

    /// <summary>The recordings of files and folders.</summary>
    /// <exception cref="BadInput">There is no recording, or one cannot be used.</exception>
    public static IReadOnlyList<RecordingFile> Load(IEnumerable<string> paths)
    {
        try
        {
            var given = paths.ToList();
            IReadOnlyList<RecordingFile> recordings = [.. given.SelectMany(FilesOf).Select(RecordingFile.Load)];
            if (given.Find(Directory.Exists) is { } folder)
            {
                RequireAll(folder, recordings);
            }

            return recordings;
        }
        catch (BadRecording bad)
        {
            throw new BadInput(bad.Message);
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            throw new BadInput($"The recordings cannot be read: {e.Message}");
        }
    }

    /// <summary>A folder holds a whole run: of single nodes, one names the files.</summary>
    private static void RequireAll(string folder, IReadOnlyList<RecordingFile> recordings)
    {
        var first = recordings[0];
        var missing = first.Start.Nodes.Where(node => recordings.All(recording => recording.Node.Name != node)).ToList();
        if (missing.Count > 0)
        {
            throw new BadInput(
                $"The folder {SafeText.Shorten(folder, 200)} holds no recording of {string.Join(", ", missing)}, which "
                + $"{(missing.Count == 1 ? "is a node" : "are nodes")} of the run by {first.Path}, line 1. To replay what there is, name the files.");
        }
    }

    private static IEnumerable<string> FilesOf(string path)
    {
        if (File.Exists(path))
        {
            return [path];
        }

        if (!Directory.Exists(path))
        {
            throw new BadInput($"There is no file or folder {SafeText.Shorten(path, 200)}.");
        }

        var found = Directory.EnumerateDirectories(path).Append(path)
            .SelectMany(folder => Directory.EnumerateFiles(folder, RecordingFormat.Files))
            .Order(StringComparer.Ordinal).ToList();
        var scenarios = found.Select(Path.GetFileName).Distinct().Order(StringComparer.Ordinal).ToList();
        if (scenarios.Count > 1)
        {
            throw new BadInput(
                $"The folder {SafeText.Shorten(path, 200)} holds recordings of several scenarios: name the files of one, such as {path}/*/{scenarios[0]}.");
        }

        return found.Count > 0
            ? found
            : throw new BadInput(
                $"The folder {SafeText.Shorten(path, 200)} holds no {RecordingFormat.Files}, itself or one folder below: "
                + "lab up --record makes them.");
    }
}
