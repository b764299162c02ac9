using System.Text;
using ActorLab.Cluster;
using ActorLab.Controller;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>Keeps what one process writes to standard error: all of it in a file, and the lines in the journal.</summary>
internal sealed class NodeLog(Party node, string path, Journal journal, Action<Mishap> note)
{
    /// <summary>How late the lines of a node that logs a lot may be read. Waking for each would cost more than all its messages.</summary>
    public const int GatherMillis = 25;

    /// <summary>After so many reads in a second, lines are gathered.</summary>
    private const int PromptReads = 20;

    /// <summary>A read of this size may have left more in the pipe.</summary>
    private const int LargeReadBytes = 8 << 10;

    /// <summary>So much twice: in the present file and the one before.</summary>
    private const long MaxFileBytes = 32 << 20;

    private const int KeptLines = 32;
    private const int KeptBytes = 1_000;

    private readonly Queue<byte[]> _last = new();
    private long _bytes;

    /// <summary>Told of each line.</summary>
    public Action<string>? Heard { get; init; }

    /// <summary>Oldest first.</summary>
    public IReadOnlyList<string> LastLines
    {
        get
        {
            lock (_last)
            {
                return [.. _last.Select(line => SafeText.Escape(Encoding.UTF8.GetString(line)))];
            }
        }
    }

    /// <summary>Blocks until the pipe ends.</summary>
    public void ReadAll(Stream pipe)
    {
        RotatingFile? file = null;
        Try(() => file = new RotatingFile(path, MaxFileBytes));
        var (second, reads, lastBytes) = (0L, 0, 0);
        new LineReader(pipe, ChildOutput.MaxLineBytes) { BeforeRead = Gather }.ReadAll(Keep, Keep, Save);
        Try(() => file?.Dispose());

        void Gather()
        {
            (second, reads) = Environment.TickCount64 / 1000 is var now && now == second ? (now, reads + 1) : (now, reads / 2);
            if (reads > PromptReads && lastBytes < LargeReadBytes)
            {
                Thread.Sleep(GatherMillis);
            }
        }

        void Save(ReadOnlySpan<byte> bytes)
        {
            lastBytes = bytes.Length;
            if (_bytes <= MaxFileBytes && _bytes + bytes.Length > MaxFileBytes)
            {
                note(new Mishap(
                    MishapKind.Warning, node.Name, $"{node} has logged {MaxFileBytes >> 20} MiB: only the end of its log is kept."));
            }

            // The file is begun anew only at the end of a line.
            var breaks = _bytes / MaxFileBytes != (_bytes += bytes.Length) / MaxFileBytes;
            try
            {
                file?.Write(bytes);
                file?.Write(breaks ? "\n"u8 : []);
                file?.Flush();
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException)
            {
                // The disk is full. The pipe is still read, or the node would stand still.
            }
        }
    }

    private void Keep(ReadOnlySpan<byte> line)
    {
        var kept = line[..Math.Min(line.Length, KeptBytes)].ToArray();
        journal.Add(TraceKind.Note, node, null, 0, kept);
        Heard?.Invoke(Encoding.UTF8.GetString(kept));
        lock (_last)
        {
            _last.Enqueue(kept);
            _ = _last.Count > KeptLines && _last.TryDequeue(out _);
        }
    }

    private void Try(Action work)
    {
        try
        {
            work();
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException)
        {
            note(new Mishap(MishapKind.Warning, node.Name, $"The log of {node} cannot be saved: {e.Message}"));
        }
    }
}
