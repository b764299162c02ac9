using System.Buffers.Binary;
using MemoryPack;

namespace ActorLab.Cluster;

/// <summary>Merges the feeds that the nodes write for one run, and deletes each file that it has read to the end.</summary>
public sealed class FeedReader(string folder, ScenarioPlan plan) : IDisposable
{
    /// <summary>More than the measured clock of another machine is off by. An entry waits no longer for its cause.</summary>
    private const long MaxClockErrorMicros = 1_000_000;

    private readonly Dictionary<string, Cursor> _streams = [];
    private long _latest;

    /// <summary>
    /// The unread entries from before a moment that has passed, oldest first. Causes come before effects: whatever led to an
    /// entry was written before the entry got its time, so it can be read by now. A node that hangs holds nothing up.
    /// </summary>
    /// <param name="before">See <see cref="TraceRing.Now"/>.</param>
    /// <param name="isEarly">Whether an entry's cause is still to come. Times from different machines are only roughly in order.</param>
    /// <exception cref="IOException">A file cannot be read, or is damaged.</exception>
    public IEnumerable<(long At, FeedEntry Entry)> Read(long before, Func<FeedEntry, bool>? isEarly = null)
    {
        foreach (var stream in FeedFiles.Streams(folder, plan))
        {
            _streams.TryAdd(stream, new Cursor(stream));
        }

        var open = _streams.Values.Where(cursor => cursor.Peek() < before).ToList();
        while (open.MinBy(DueAt) is { } next && DueAt(next) < before)
        {
            _latest = Math.Max(_latest, next.Peek()!.Value);
            yield return (_latest, next.Take());
            if (!(next.Peek() < before))
            {
                open.Remove(next);
            }
        }

        long DueAt(Cursor cursor) => cursor.Peek()!.Value + (isEarly?.Invoke(cursor.Head) == true ? MaxClockErrorMicros : 0);
    }

    public void Dispose()
    {
        foreach (var cursor in _streams.Values)
        {
            cursor.Dispose();
        }
    }

    private sealed class Cursor(string stream) : IDisposable
    {
        private FileStream? _file;
        private int _number;
        private (long At, FeedEntry Entry)? _next;

        public long? Peek() => (_next ??= ReadEntry())?.At;

        public FeedEntry Head => _next!.Value.Entry;

        public FeedEntry Take()
        {
            var entry = Head;
            _next = null;
            return entry;
        }

        public void Dispose() => _file?.Dispose();

        /// <summary>Null at the end, and before an entry that is not whole yet.</summary>
        private (long, FeedEntry)? ReadEntry()
        {
            if (CurrentFile() is not { Position: var start } file)
            {
                return null;
            }

            Span<byte> head = stackalloc byte[FeedFiles.HeadBytes];
            if (Fill(file, head))
            {
                var length = BinaryPrimitives.ReadInt32LittleEndian(head);
                var bytes = length is > 0 and < 2 * FeedFiles.MaxPayload ? new byte[length] : throw new IOException($"{file.Name} is damaged.");
                if (Fill(file, bytes))
                {
                    return (TraceRing.TimeOf(BinaryPrimitives.ReadInt64LittleEndian(head[sizeof(int)..])), MemoryPackSerializer.Deserialize<FeedEntry>(bytes)!);
                }
            }

            file.Position = start;
            return null;
        }

        private FileStream? CurrentFile()
        {
            if (_file?.Position >= FeedFiles.FileBytes)
            {
                _file.Dispose();
                _file = null;
                File.Delete(FeedFiles.PathOf(stream, _number++));
            }

            return _file ??= FeedFiles.PathOf(stream, _number) is var path && File.Exists(path)
                ? new FileStream(path, FileMode.Open, FileAccess.Read, FileShare.ReadWrite | FileShare.Delete, 32 << 10)
                : null;
        }

        private static bool Fill(FileStream file, Span<byte> bytes) => file.ReadAtLeast(bytes, bytes.Length, throwOnEndOfStream: false) == bytes.Length;
    }
}
