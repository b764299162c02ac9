using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>A file that a host has written, with what it takes to undo its unsynced changes.</summary>
/// <param name="handle">The lab's own.</param>
internal abstract class WrittenFile(SafeFileHandle handle)
{
    public SafeFileHandle Handle => handle;

    /// <summary>The program's handles that are open for writing, or were since the last sync.</summary>
    public List<(SafeHandle Handle, bool WritesThrough)> Writers { get; } = [];

    public virtual void Sync() => Writers.RemoveAll(writer => writer.Handle.IsClosed);

    /// <summary>Leaves the file as a loss of power could.</summary>
    /// <returns>What has become of the file; null if it has lost nothing.</returns>
    public abstract string? Revert(ref Dice dice);
}
