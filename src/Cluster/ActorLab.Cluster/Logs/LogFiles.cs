using System.Globalization;
using System.Text.Json;

namespace ActorLab.Cluster;

/// <summary>
/// A log on disk, one JSON object a line. Each file is named after the position of its first byte in the whole log, so a reader's
/// position stays valid when old files are deleted or the node restarts. Nothing is buffered: a line survives a kill.
/// </summary>
public sealed class LogFiles(string folder, int fileBytes = 512 * 1024) : IDisposable
{
    private const int FilesKept = 4;

    private FileStream? _file;
    private long _start;

    /// <summary>Where a node with this data folder keeps them.</summary>
    public static string FolderIn(string nodeFolder) => Path.Combine(nodeFolder, "logs");

    public static bool AreIn(string folder) => Directory.Exists(folder) && Starts(folder).Count > 0;

    /// <summary>The complete lines from a position on. A position beyond the end belongs to a log that was deleted, and reads all.</summary>
    public static LogPage Read(string folder, long after)
    {
        var (lines, next, hasGap) = (new List<LogLine>(), after, false);
        try
        {
            var starts = Starts(folder);
            next = starts.Count > 0 && after > starts[^1] + new FileInfo(PathOf(folder, starts[^1])).Length ? 0 : Math.Max(0, after);
            hasGap = starts.FirstOrDefault() > next;
            foreach (var start in starts)
            {
                using var file = new FileStream(PathOf(folder, start), FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete);
                next = Math.Max(next, start);
                file.Position = next - start;
                var bytes = new byte[Math.Max(0, file.Length - file.Position)];
                file.ReadExactly(bytes);
                next += Parse(bytes, lines);
            }
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            // There is no log yet, or its oldest file has just been deleted. The next read continues from here.
        }

        return new LogPage(lines, next) { HasGap = hasGap };
    }

    /// <exception cref="IOException">The disk is full or fails.</exception>
    public void Append(LogLine line)
    {
        if (_file is null)
        {
            Directory.CreateDirectory(folder);
            _file = Open(Starts(folder).LastOrDefault());
        }

        if (_file.Position >= fileBytes)
        {
            var end = _start + _file.Position;
            Dispose();
            _file = Open(end);
            Starts(folder).SkipLast(FilesKept).ToList().ForEach(start => File.Delete(PathOf(folder, start)));
        }

        _file.Write([.. JsonSerializer.SerializeToUtf8Bytes(line, NodeJson.Options), (byte)'\n']);
    }

    public void Dispose()
    {
        _file?.Dispose();
        _file = null;
    }

    private FileStream Open(long start)
    {
        var path = PathOf(folder, _start = start);
        if (File.Exists(path))
        {
            File.AppendAllText(path, "\n"); // ends a line that a crash may have torn
        }

        return new FileStream(path, FileMode.Append, FileAccess.Write, FileShare.Read | FileShare.Delete, bufferSize: 0);
    }

    /// <returns>The number of bytes in complete lines.</returns>
    private static int Parse(ReadOnlySpan<byte> bytes, List<LogLine> lines)
    {
        bytes = bytes[..(bytes.LastIndexOf((byte)'\n') + 1)];
        foreach (var range in bytes.Split((byte)'\n'))
        {
            try
            {
                if (!bytes[range].IsEmpty && JsonSerializer.Deserialize<LogLine>(bytes[range], NodeJson.Options) is { } line && IsWhole(line))
                {
                    lines.Add(line);
                }
            }
            catch (JsonException)
            {
                // A torn line says nothing about the lines after it.
            }
        }

        return bytes.Length;
    }

    private static bool IsWhole(LogLine line) =>
        line is { At: >= 0, Node: not null, Source: not null, Level: not null, Text: not null }
        && (line.Clock is null || (line.Clock is { Start: not null, Role: >= 0, Ticks: not null } clock && clock.Role < clock.Ticks.Count));

    private static string PathOf(string folder, long start) => Path.Combine(folder, FormattableString.Invariant($"{start:D15}.jsonl"));

    private static List<long> Starts(string folder) =>
    [
        .. Directory.EnumerateFiles(folder, "*.jsonl")
            .Select(path => long.TryParse(Path.GetFileNameWithoutExtension(path), CultureInfo.InvariantCulture, out var start) ? start : -1)
            .Where(start => start >= 0).Order(),
    ];
}
