using System.Text;
using System.Text.Unicode;
using ActorLab.Cluster;
using ActorLab.Core;

namespace ActorLab.Programs;

/// <summary>Something that happened on the network, or a line of a node's log.</summary>
/// <param name="At">In microseconds since the Unix epoch.</param>
/// <param name="Kind">Send, Deliver, Drop, Duplicate, or Note for a line of a log.</param>
/// <param name="From">The sender or the writer.</param>
/// <param name="To">The receiver; null for a line of a log.</param>
/// <param name="Message">Its id.</param>
/// <param name="Bytes">The start of the type and the body that are sent, of a line, or of the reason for a drop.</param>
public readonly record struct JournalEntry(long At, TraceKind Kind, Party From, Party? To, long Message, ReadOnlyMemory<byte> Bytes)
{
    public string Text => Encoding.UTF8.GetString(Bytes.Span) + (Bytes.Length == Journal.MaxTextBytes ? "…" : "");
}

/// <summary>
/// What a report draws from, in bounded memory: when it is full, it forgets the middle of the run, and keeps its start and its end. Texts
/// lie in large arrays, so that the collector has nothing to copy. Safe for any thread.
/// </summary>
public sealed class Journal
{
    public const int MaxTextBytes = 240;

    private const int EntriesInChunk = 8192;
    private const int BytesInChunk = 512 << 10;
    private const int MaxChunks = 128;

    private readonly List<Chunk> _chunks = [new()];

    /// <summary>The time that was forgotten; null if none was.</summary>
    public (long From, long To)? Gap { get; private set; }

    public void Add(TraceKind kind, Party from, Party? to, long message, ReadOnlySpan<byte> bytes, string? head = null)
    {
        Span<byte> text = stackalloc byte[MaxTextBytes];
        _ = Utf8.FromUtf16(head, text[..^1], out _, out var used);
        if (head is not null)
        {
            text[used++] = (byte)' ';
        }

        bytes = bytes[..Math.Min(bytes.Length, MaxTextBytes - used)];
        bytes.CopyTo(text[used..]);
        text = text[..(used + bytes.Length)];
        lock (_chunks)
        {
            if (_chunks[^1].Count == EntriesInChunk || _chunks[^1].Used + text.Length > BytesInChunk)
            {
                Grow();
            }

            var chunk = _chunks[^1];
            text.CopyTo(chunk.Texts.AsSpan(chunk.Used));
            chunk.Entries[chunk.Count++] = new JournalEntry(
                TraceRing.Now, kind, from, to, message, chunk.Texts.AsMemory(chunk.Used, text.Length));
            chunk.Used += text.Length;
        }
    }

    /// <summary>What is kept now, oldest first, from a time on.</summary>
    public IEnumerable<JournalEntry> Read(long since = 0)
    {
        lock (_chunks)
        {
            return _chunks.Where(chunk => chunk.Count > 0 && chunk.Entries[chunk.Count - 1].At >= since)
                .Select(chunk => new ArraySegment<JournalEntry>(chunk.Entries, 0, chunk.Count)).ToList()
                .SelectMany(entries => entries).Where(entry => entry.At >= since);
        }
    }

    private void Grow()
    {
        if (_chunks.Count == MaxChunks)
        {
            const int middle = MaxChunks / 2;
            Gap = (Gap?.From ?? _chunks[middle].Entries[0].At, _chunks[middle + 1].Entries[0].At);
            _chunks.RemoveAt(middle);
        }

        _chunks.Add(new Chunk());
    }

    private sealed class Chunk
    {
        public JournalEntry[] Entries { get; } = new JournalEntry[EntriesInChunk];

        public byte[] Texts { get; } = GC.AllocateUninitializedArray<byte>(BytesInChunk);

        public int Count { get; set; }

        public int Used { get; set; }
    }
}
