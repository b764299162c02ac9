using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>A file that .NET writes. No hook sees a write to a mapped view, so this keeps a copy of it as last synced.</summary>
internal sealed class CopiedFile(SafeFileHandle handle) : WrittenFile(handle)
{
    private const long MaxBytes = UnsyncedFiles.MaxFileMegabytes << 20;

    /// <summary>Null if the file was too large.</summary>
    private byte[]? _synced;
    private long _minLength;

    public bool IsTooLarge => _synced is null || RandomAccess.GetLength(Handle) > MaxBytes;

    public bool MayBeUnsynced => Writers.Exists(writer => !writer.WritesThrough) && !IsWrittenThrough;

    private bool IsWrittenThrough => Writers.Exists(writer => writer is { WritesThrough: true, Handle.IsClosed: false });

    public override void Sync()
    {
        _synced = Contents();
        _minLength = _synced?.Length ?? 0;
        base.Sync();
    }

    public void Truncated(long length) => _minLength = Math.Min(_minLength, length);

    public override string? Revert(ref Dice dice)
    {
        if (IsWrittenThrough || _synced is null || Contents() is not { } written)
        {
            return null;
        }

        var left = PowerLossOutcomes.Draw(_synced, written, (int)Math.Min(_minLength, written.Length), ref dice);
        if (left.AsSpan().SequenceEqual(written))
        {
            return null;
        }

        RandomAccess.SetLength(Handle, left.Length);
        RandomAccess.Write(Handle, left, fileOffset: 0);
        return left switch
        {
            [] => "now empty",
            _ when left.AsSpan().SequenceEqual(_synced) => "as last synced",
            _ when written.AsSpan().StartsWith(left) => "cut short",
            _ => "partly old",
        };
    }

    private byte[]? Contents()
    {
        var length = RandomAccess.GetLength(Handle);
        if (length > MaxBytes)
        {
            return null;
        }

        var contents = new byte[length];
        return RandomAccess.Read(Handle, contents, fileOffset: 0) == length ? contents : null;
    }
}
