using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>
/// Remembers the last sync of each file that one host writes, for <see cref="PowerLossOutcomes"/>. Names need no sync,
/// because .NET has no call that syncs a folder. So a file that is renamed before it is synced keeps its new name, and may lose its data.
/// </summary>
public sealed class UnsyncedFiles : IDisposable
{
    /// <summary>A larger file counts as synced.</summary>
    private const long MaxFileBytes = 64 << 20;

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
            // A handle of its own follows the file through renames. .NET's way to open one would run into the program's lock.
            var descriptor = LibC.open(path, LibC.ReadWrite | LibC.CloseOnExec);
            if (descriptor < 0)
            {
                return;
            }

            file = _byInode[inode] = new WrittenFile(new SafeFileHandle(descriptor, ownsHandle: true));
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
        if (LibC.InodeOfFile(PathOf(handle)) is { } inode)
        {
            _byInode.GetValueOrDefault(inode)?.Truncated(length);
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

    /// <summary>Leaves a file to a native library, whose syncs no hook sees.</summary>
    public void Ignore(string realPath)
    {
        using var outside = new HookSwitch.Off();
        if (LibC.InodeOfFile(realPath) is { } inode && _byInode.Remove(inode, out var file))
        {
            file.Handle.Dispose();
        }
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

    private sealed class WrittenFile(SafeFileHandle handle)
    {
        /// <summary>Null if the file was too large.</summary>
        private byte[]? _synced;
        private long _minLength;

        public SafeFileHandle Handle => handle;

        public List<(SafeHandle Handle, bool WritesThrough)> Writers { get; } = [];

        public void Sync()
        {
            _synced = Contents();
            _minLength = _synced?.Length ?? 0;
            Writers.RemoveAll(writer => writer.Handle.IsClosed);
        }

        public void Truncated(long length) => _minLength = Math.Min(_minLength, length);

        /// <returns>What has become of the file; null if it has lost nothing.</returns>
        public string? Revert(ref Dice dice)
        {
            var isSynced = Writers.Exists(writer => writer is { WritesThrough: true, Handle.IsClosed: false });
            if (isSynced || _synced is null || Contents() is not { } written)
            {
                return null;
            }

            var left = PowerLossOutcomes.Draw(_synced, written, (int)Math.Min(_minLength, written.Length), ref dice);
            if (left.AsSpan().SequenceEqual(written))
            {
                return null;
            }

            RandomAccess.SetLength(handle, left.Length);
            RandomAccess.Write(handle, left, fileOffset: 0);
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
            var length = RandomAccess.GetLength(handle);
            if (length > MaxFileBytes)
            {
                return null;
            }

            var contents = new byte[length];
            return RandomAccess.Read(handle, contents, fileOffset: 0) == length ? contents : null;
        }
    }
}
