using System.Buffers;
using System.Buffers.Binary;
using System.Diagnostics;
using MemoryPack;

namespace ActorLab.Cluster;

/// <summary>
/// Writes the feed of one scenario on one node: files that outlive a killed process, and that the lab deletes as it reads
/// them. It never waits for the reader. When following would cost the cluster too much, it writes a gap and stops.
/// </summary>
/// <param name="folder">Shared by the nodes of a lab.</param>
/// <param name="plan">What runs.</param>
/// <param name="node">This one.</param>
internal sealed class FeedWriter(string folder, ScenarioPlan plan, NodeId node) : IDisposable
{
    public const int MaxRate = 2_000;
    public const int MaxBurst = 10_000;
    private const int MaxUnreadFiles = 8;

    private readonly Lock _lock = new();
    private readonly string _stream = FeedFiles.NewStream(folder, plan, node);
    private readonly ArrayBufferWriter<byte> _buffer = new();
    private FileStream? _file;
    private int _files;
    private bool _isClosed;
    private double _allowance = MaxBurst;
    private long _last = Stopwatch.GetTimestamp();
    private volatile string? _gap;

    /// <summary>Why it stopped, as a sentence; null while it writes.</summary>
    public string? Gap => _gap;

    public void Append(FeedEntry entry)
    {
        if (_gap is not null)
        {
            return;
        }

        lock (_lock)
        {
            try
            {
                Write(entry);
            }
            catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentOutOfRangeException)
            {
                _gap = $"{node} cannot record its turns ({e.Message}).";
            }
        }
    }

    public void Dispose()
    {
        lock (_lock)
        {
            _isClosed = true;
            _file?.Dispose();
        }
    }

    private void Write(FeedEntry entry)
    {
        if (_gap is not null || _isClosed)
        {
            return;
        }

        var now = Stopwatch.GetTimestamp();
        _allowance = Math.Min(MaxBurst, _allowance + (Stopwatch.GetElapsedTime(_last, now).TotalSeconds * MaxRate)) - (entry is FeedEntry.Turn ? 1 : 0);
        _last = now;
        var gap = (entry as FeedEntry.Gap)?.Reason
            ?? (_allowance < 0 ? $"{node} took more than {MaxRate:N0} turns a second; following them would have slowed it down." : null)
            ?? (entry is FeedEntry.Turn { Payload.Length: > FeedFiles.MaxPayload } ? $"{node} has a disk of more than {FeedFiles.MaxPayload >> 20} MiB." : null);
        if (_file is null || _file.Position >= FeedFiles.FileBytes)
        {
            gap ??= File.Exists(FeedFiles.PathOf(_stream, _files - MaxUnreadFiles)) ? $"{node} took turns faster than the lab could read them." : null;
            _file?.Dispose();
            Directory.CreateDirectory(folder);
            _file = new FileStream(FeedFiles.PathOf(_stream, _files++), FileMode.CreateNew, FileAccess.Write, FileShare.ReadWrite | FileShare.Delete, 0);
        }

        var bytes = MemoryPackSerializer.Serialize(gap is null ? entry : new FeedEntry.Gap(gap));
        var whole = _buffer.GetSpan(FeedFiles.HeadBytes + bytes.Length)[..(FeedFiles.HeadBytes + bytes.Length)];
        BinaryPrimitives.WriteInt32LittleEndian(whole, bytes.Length);
        BinaryPrimitives.WriteInt64LittleEndian(whole[sizeof(int)..], now);
        bytes.CopyTo(whole[FeedFiles.HeadBytes..]);
        _file.Write(whole);
        _gap = gap;
    }
}

/// <summary>One role's part of its node's feed.</summary>
internal sealed class RoleFeed(FeedWriter writer, int role, RoleBinding binding)
{
    private readonly ArrayBufferWriter<byte> _buffer = new();

    /// <summary>Call before anything of the turn leaves.</summary>
    public void Turn(long number, Input input, long envelope, Step step, long firstSent, IReadOnlyList<(int Chosen, int Options)> dice)
    {
        if (writer.Gap is null && PayloadOf(input) is { } payload)
        {
            writer.Append(new FeedEntry.Turn(
                role, number, (input as Input.Deliver)?.Sender, envelope, (input as Input.Expire)?.Timer, payload,
                dice.Count == 0 ? [] : [.. dice.SelectMany(die => new[] { die.Chosen, die.Options })],
                step.ClockRead is { } clock ? [clock.Earliest, clock.Latest] : [], firstSent, step.Effects.Count, step.DiskChanged));
        }
    }

    public void Durable(long through) => writer.Append(new FeedEntry.Durable(role, through));

    public void Down(string reason) => writer.Append(new FeedEntry.Down(role, reason));

    private byte[]? PayloadOf(Input input)
    {
        try
        {
            _buffer.ResetWrittenCount();
            if (input is Input.Deliver deliver)
            {
                binding.WriteMessage(_buffer, deliver.Message);
            }

            return input is Input.Boot boot ? binding.WriteDisk(boot.Disk) : _buffer.WrittenSpan.ToArray();
        }
        catch (Exception e)
        {
            // A message that never leaves its node needs no codec. That must cost the verdict, not the role.
            writer.Append(new FeedEntry.Gap($"An input of {binding.RoleType.Name} cannot be recorded ({e.Message})."));
            return null;
        }
    }
}
