using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>
/// A file of SQLite, which announces each write. A database syncs at every commit, so a copy of it for each sync would be too slow.
/// This keeps only the bytes that were overwritten, and a loss of power undoes the latest writes.
/// </summary>
internal sealed class LoggedFile(SafeFileHandle handle) : WrittenFile(handle)
{
    /// <summary>For each unsynced write, oldest first, what the file had before it.</summary>
    private readonly List<(long Offset, byte[] Bytes, long FileLength)> _before = [];

    public void Overwriting(long offset, long length)
    {
        var fileLength = RandomAccess.GetLength(Handle);
        var bytes = new byte[Math.Clamp(fileLength - offset, 0, length)];
        RandomAccess.Read(Handle, bytes, offset);
        _before.Add((offset, bytes, fileLength));
    }

    public override void Sync()
    {
        _before.Clear();
        base.Sync();
    }

    public override string? Revert(ref Dice dice)
    {
        if (_before.Count == 0 || dice.Chance(PowerLossOutcomes.ChanceOfNoLoss))
        {
            return null;
        }

        var kept = (int)dice.Below(_before.Count);
        foreach (var (offset, bytes, fileLength) in _before[kept..].AsEnumerable().Reverse())
        {
            RandomAccess.Write(Handle, bytes, offset);
            RandomAccess.SetLength(Handle, fileLength);
        }

        return kept == 0 ? "as last synced" : "without its last writes";
    }
}
