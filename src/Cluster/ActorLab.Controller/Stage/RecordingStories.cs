using ActorLab.Checking;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;
using Serilog;

namespace ActorLab.Controller;

/// <summary>Adds the story of the run to recordings when a lab ends, so that a version whose roles take other turns can still show it.</summary>
public static class RecordingStories
{
    /// <summary>The user waits this long for the lab to end.</summary>
    private static readonly TimeSpan Limit = TimeSpan.FromSeconds(5);

    /// <summary>Of all recordings of a run together: reading them takes a second or two, and about ten times that memory.</summary>
    private const long MaxBytes = 64 << 20;

    /// <summary>Folders that cannot be read are not of this lab, and are passed over.</summary>
    private static readonly EnumerationOptions InNodeFolders = new() { RecurseSubdirectories = true, MaxRecursionDepth = 1 };

    /// <summary>Adds a story to each run that has none. Best effort: without it, the version that recorded the run still replays it.</summary>
    /// <param name="scenarios">What nodes can have recorded.</param>
    /// <param name="folder">Of a lab whose nodes have ended.</param>
    /// <param name="log">Receives a warning for each run that gets none.</param>
    public static void Keep(IRecordedScenarios scenarios, string folder, ILogger log)
    {
        using var limit = new CancellationTokenSource(Limit);
        var files = Directory.EnumerateFiles(folder, RecordingFormat.Files, InNodeFolders);
        foreach (var scenario in files.Order(StringComparer.Ordinal).GroupBy(file => Path.GetFileName(file)).ToList())
        {
            try
            {
                Keep(scenarios, [.. scenario], limit.Token);
            }
            catch (Exception e) when (e is BadInput or BadRecording or OperationCanceledException or IOException or UnauthorizedAccessException)
            {
                log.Warning(
                    "{File} was kept without its trace, so a later version may be unable to show all of it: {Reason}", scenario.Key,
                    e is OperationCanceledException ? $"writing it would take longer than {Durations.Format(Limit)}." : e.Message);
            }
        }
    }

    private static void Keep(IRecordedScenarios scenarios, IReadOnlyList<string> files, CancellationToken stopped)
    {
        var last = files.Select(RecordingTail.LastLine).ToList();
        if (last[0] is RecordedLine.Story { At: var written } && last.TrueForAll(line => line is null || line.At <= written))
        {
            return;
        }

        stopped.ThrowIfCancellationRequested();
        if (files.Sum(file => new FileInfo(file).Length) is > MaxBytes and var bytes)
        {
            throw new BadInput($"it has {bytes >> 20} MiB, and a trace is written for up to {MaxBytes >> 20} MiB.");
        }

        if (new RecordingReplay(scenarios).StoryFrom([.. files.Select(RecordingFile.Load)], stopped) is { } story)
        {
            RecordingTail.Append(files[0], story);
        }
    }
}
