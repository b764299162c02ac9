using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>
/// Remembers the last sync of each file that one host writes, for a loss of power. Names need no sync,
/// because .NET has no call that syncs a folder. So a file that is renamed before it is synced keeps its new name, and may lose its data.
/// </summary>
public sealed class UnsyncedFiles : IDisposable
{
    public const int MaxFileMegabytes = 64;

    /// <summary>Linux writes data back by itself when it is this old.</summary>
    private static readonly TimeSpan WriteBackEvery = TimeSpan.FromSeconds(30);

    private readonly Dictionary<ulong, WrittenFile> _byInode = [];
    private readonly Action<TimeSpan, Action> _after;

    /// <param name="after">Does something after a virtual time.</param>
    public UnsyncedFiles(Action<TimeSpan, Action> after)
    {
        _after = after;
        after(WriteBackEvery, WriteBack);
    }

    public static bool IsSupported => OperatingSystem.IsLinux();

    /// <summary>Call it when a program has opened a file for writing, before the file is truncated.</summary>
    /// <param name="handle">The program's.</param>
    /// <param name="writesThrough">Whether each write through this handle is synced.</param>
    public void Opened(SafeFileHandle handle, bool writesThrough)
    {
        using var outside = new HookSwitch.Off();
        var path = PathOf(handle);
        if (LibC.InodeOfFile(path) is not { } inode)
        {
            return;
        }

        if (!_byInode.TryGetValue(inode, out var file))
        {
            if (OpenAgain(path) is not { } own)
            {
                return;
            }

            file = _byInode[inode] = new CopiedFile(own);
            file.Sync();
        }

        file.Writers.Add((handle, writesThrough));
    }

    /// <summary>Call it when a program syncs a file, through any handle.</summary>
    public void Synced(SafeHandle handle)
    {
        using var outside = new HookSwitch.Off();
        if (LibC.InodeOfFile(PathOf(handle)) is { } inode)
        {
            _byInode.GetValueOrDefault(inode)?.Sync();
        }
    }

    /// <summary>Call it when a program sets the length of a file, as opening with <see cref="FileMode.Create"/> does.</summary>
    public void Truncated(SafeHandle handle, long length)
    {
        using var outside = new HookSwitch.Off();
        if (LibC.InodeOfFile(PathOf(handle)) is { } inode && _byInode.GetValueOrDefault(inode) is CopiedFile file)
        {
            file.Truncated(length);
        }
    }

    /// <summary>Call it just before a handle is closed.</summary>
    public void Closing(SafeHandle handle)
    {
        using var outside = new HookSwitch.Off();
        foreach (var file in _byInode.Values.Where(file => file.Writers.Contains((handle, true))))
        {
            file.Sync();
        }
    }

    /// <summary>Call it before a native library writes or cuts off these bytes of a file.</summary>
    public void Overwriting(string realPath, long offset, long length)
    {
        using var outside = new HookSwitch.Off();
        if (LibC.InodeOfFile(realPath) is not { } inode)
        {
            return;
        }

        if (_byInode.GetValueOrDefault(inode) is not LoggedFile file)
        {
            Synced(realPath);
            if (OpenAgain(realPath) is not { } own)
            {
                return;
            }

            _byInode[inode] = file = new LoggedFile(own);
        }

        file.Overwriting(offset, length);
    }

    /// <summary>Call it when a native library syncs or deletes a file.</summary>
    public void Synced(string realPath)
    {
        using var outside = new HookSwitch.Off();
        if (LibC.InodeOfFile(realPath) is { } inode && _byInode.Remove(inode, out var file))
        {
            file.Handle.Dispose();
        }
    }

    /// <returns>The name of a file that is being written, and is too large for <see cref="LosePower"/>; null if there is none.</returns>
    public string? FindTooLarge()
    {
        using var outside = new HookSwitch.Off();
        var large = _byInode.Values.Where(file => file is CopiedFile { IsTooLarge: true, MayBeUnsynced: true });
        return large.Select(file => NameOf(file.Handle)).Min(StringComparer.Ordinal);
    }

    public void SyncAll()
    {
        using var outside = new HookSwitch.Off();
        Forget(file => file.Writers.TrueForAll(writer => writer.Handle.IsClosed));
        foreach (var file in _byInode.Values)
        {
            file.Sync();
        }
    }

    /// <summary>Draws what is left of every file. Call it just before the host's process is killed.</summary>
    /// <returns>The files that this has changed, sorted, such as <c>state.json (now empty)</c>.</returns>
    public List<string> LosePower(ref Dice dice)
    {
        using var outside = new HookSwitch.Off();
        var changed = new List<string>();
        foreach (var file in _byInode.Values)
        {
            // A file that has lost the name under which it was opened may still have another, so it is reverted too.
            if (file.Revert(ref dice) is { } outcome && NameOf(file.Handle) is { } name)
            {
                changed.Add($"{name} ({outcome})");
            }
        }

        Forget(_ => true);
        return [.. changed.Order(StringComparer.Ordinal)];
    }

    public void Dispose() => Forget(_ => true);

    private static string PathOf(SafeHandle handle) => $"/proc/self/fd/{handle.DangerousGetHandle()}";

    /// <summary>A handle of its own follows a file through renames. .NET's way to open one would run into the program's lock.</summary>
    private static SafeFileHandle? OpenAgain(string path) =>
        LibC.open(path, LibC.ReadWrite | LibC.CloseOnExec) is >= 0 and var descriptor ? new(descriptor, ownsHandle: true) : null;

    /// <returns>Null if that name has been deleted.</returns>
    private static string? NameOf(SafeHandle handle) =>
        new FileInfo(PathOf(handle)).LinkTarget is { } path && File.Exists(path) ? Path.GetFileName(path) : null;

    private void WriteBack()
    {
        SyncAll();
        _after(WriteBackEvery, WriteBack);
    }

    private void Forget(Func<WrittenFile, bool> isDone)
    {
        using var outside = new HookSwitch.Off();
        foreach (var (inode, file) in _byInode.Where(one => isDone(one.Value)).ToList())
        {
            _byInode.Remove(inode);
            file.Handle.Dispose();
        }
    }
}
