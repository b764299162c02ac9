namespace ActorLab.Cluster;

/// <summary>The end of a recording, where the node's next process goes on, or the lab adds the story of the run.</summary>
public static class RecordingTail
{
    private const int Chunk = 64 * 1024;

    /// <summary>The last whole line of a recording; null if there is none, or if it is damaged.</summary>
    /// <exception cref="IOException">It cannot be read.</exception>
    public static RecordedLine? LastLine(string path)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite, bufferSize: 0);
        return LastLine(file, file.Length, out _);
    }

    /// <summary>Appends the story of the run, replacing an earlier one.</summary>
    /// <param name="path">The recording; its node's process has ended.</param>
    /// <param name="story">Of all nodes.</param>
    /// <exception cref="IOException">It cannot be written; then there is none.</exception>
    public static void Append(string path, RecordedStory story)
    {
        using var file = new FileStream(path, FileMode.Open, FileAccess.ReadWrite, FileShare.Read, bufferSize: 0);
        var number = Settle(file)?.Line ?? 0;
        var end = file.Position;
        try
        {
            file.Write(RecordingFormat.Write(new RecordedLine.Story(TraceRing.Now, story) { Line = number + 1 }));
        }
        catch (IOException)
        {
            file.SetLength(end);
            throw;
        }
    }

    /// <summary>
    /// Makes a recording ready for more lines, and seeks to its end. A torn last line is cut off: its process ended while it wrote,
    /// before anything of that turn had left it. A story is cut off too, because it will not cover what follows.
    /// </summary>
    /// <returns>The last line; null if there is none, or if it is damaged, which a replay will report.</returns>
    internal static RecordedLine? Settle(FileStream file)
    {
        var end = AfterLastNewline(file, file.Length);
        var last = LastLine(file, end, out var begin);
        while (last is RecordedLine.Story)
        {
            end = begin;
            last = LastLine(file, end, out begin);
        }

        file.SetLength(end);
        file.Position = end;
        return last;
    }

    private static RecordedLine? LastLine(FileStream file, long end, out long begin)
    {
        begin = 0;
        end = AfterLastNewline(file, end);
        if (end == 0)
        {
            return null;
        }

        begin = AfterLastNewline(file, end - 1);
        var last = new byte[end - 1 - begin];
        file.Position = begin;
        file.ReadExactly(last);
        try
        {
            return RecordingFormat.Read(last);
        }
        catch (FormatException)
        {
            return null;
        }
    }

    private static long AfterLastNewline(FileStream file, long before)
    {
        var buffer = new byte[Chunk];
        while (before > 0)
        {
            var from = Math.Max(0, before - Chunk);
            var part = buffer.AsSpan(0, (int)(before - from));
            file.Position = from;
            file.ReadExactly(part);
            var at = part.LastIndexOf((byte)'\n');
            if (at >= 0)
            {
                return from + at + 1;
            }

            before = from;
        }

        return 0;
    }
}
