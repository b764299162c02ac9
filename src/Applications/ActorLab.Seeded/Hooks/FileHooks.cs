using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;
using static ActorLab.Seeded.ProcessFiles;

namespace ActorLab.Seeded;

/// <summary>Sends each path through the process's <see cref="VirtualDisk"/>, just before .NET hands it to the system.</summary>
internal static class FileHooks
{
    /// <summary>The bits of .NET's own flags for opening a file that write, create or truncate it.</summary>
    private const int ChangingFlags = 0x1 | 0x2 | 0x20 | 0x80;
    private const int NoSuchFile = 2;

    private static readonly ConditionalWeakTable<SafeHandle, OpenFile> OpenFiles = [];

    private static SimulatedProcess Own => World.Current.Process;

    [Hook(DotNetInternals.OpenFile, IsBefore = true)]
    public static void Open(ref string path, ref int flags, ref int mode) =>
        path = (flags & ChangingFlags) == 0 ? ForReading(path) : ForWriting(path);

    /// <summary>A kill closes the file, and so frees its lock, but flushes and deletes nothing.</summary>
    [Hook(DotNetInternals.FileOpened, IsBefore = true)]
    public static void Opened(
        object self, ref string path, ref FileMode mode, ref FileAccess access, ref FileShare share, ref FileOptions options,
        ref long size, ref long length, ref UnixFileMode permissions)
    {
        var handle = (SafeFileHandle)self;
        if (Own.Disk is null)
        {
            return;
        }

        // .NET would delete a temporary file by the program's path, also from a finalizer, where that is the real one.
        var file = new OpenFile(path, IsReal: ForReading(path) == path, options.HasFlag(FileOptions.DeleteOnClose));
        options &= ~FileOptions.DeleteOnClose;
        OpenFiles.AddOrUpdate(handle, file);
        if (access != FileAccess.Read && Own.Disk is { Unsynced: { } unsynced } disk && disk.IsCopy(ForReading(path)))
        {
            unsynced.Opened(handle, writesThrough: options.HasFlag(FileOptions.WriteThrough));
        }

        if (access != FileAccess.Read || !file.IsReal)
        {
            Own.ReleaseAtEnd(handle.Dispose);
        }
        else
        {
            share = FileShare.ReadWrite; // the other hosts read the same real file
        }
    }

    [Hook(DotNetInternals.CloseFile, IsBefore = true)]
    public static void Close(object handle)
    {
        if (Own is { IsDead: false, Disk: not null } && OpenFiles.TryGetValue((SafeHandle)handle, out var file))
        {
            Dated(file.Path);
            Own.Disk.Unsynced?.Closing((SafeHandle)handle);
            if (file.IsTemporary)
            {
                File.Delete(file.Path);
            }
        }
    }

    [Hook(DotNetInternals.SyncFile, IsBefore = true)]
    public static void Sync(ref SafeFileHandle handle) => Own.Disk?.Unsynced?.Synced(handle);

    [Hook(DotNetInternals.TruncateFile, IsBefore = true)]
    public static void Truncate(ref SafeFileHandle handle, ref long length) => Own.Disk?.Unsynced?.Truncated(handle, length);

    /// <summary>The call does not say which file is mapped, so it counts for all.</summary>
    [Hook(DotNetInternals.SyncMapping, IsBefore = true)]
    public static void SyncMapping(ref nint address, ref ulong length, ref int flags) => Own.Disk?.Unsynced?.SyncAll();

    /// <summary>Even a handle for reading can change its file's mode and dates, so such a call gets one of the copy.</summary>
    [Hook(DotNetInternals.SetModeOfHandle, IsBefore = true)]
    [Hook(DotNetInternals.SetTimesOfHandle, IsBefore = true)]
    [Hook(DotNetInternals.SetFlagsOfHandle, IsBefore = true)]
    public static void ChangeOpen(ref SafeHandle handle, ref byte more)
    {
        if (OpenFiles.TryGetValue(handle, out var file) && file.IsReal && ForWriting(file.Path) != file.Path)
        {
            handle = File.OpenHandle(file.Path, share: FileShare.ReadWrite);
        }
    }

    /// <summary>A date that the system has set during the run, and that is not a dated write, counts as the start of the run.</summary>
    [Hook(DotNetInternals.FileDate, IsBefore = true)]
    public static void ReadDate(ref long seconds, ref long nanoseconds)
    {
        if (IsOfThisRun(DateTime.UnixEpoch.AddSeconds(seconds).AddTicks(nanoseconds / TimeSpan.NanosecondsPerTick)))
        {
            seconds = new DateTimeOffset(World.Epoch).ToUnixTimeSeconds();
            nanoseconds = 0;
        }
    }

    [Hook(DotNetInternals.Stat, IsBefore = true)]
    [Hook(DotNetInternals.StatLink, IsBefore = true)]
    [Hook(DotNetInternals.StatLinkOfTar, IsBefore = true)]
    [Hook(DotNetInternals.Access, IsBefore = true)]
    public static void Inspect(ref string path, ref byte more) => path = Dated(path);

    [Hook(DotNetInternals.StatSpan, IsBefore = true)]
    [Hook(DotNetInternals.StatLinkSpan, IsBefore = true)]
    public static void InspectSpan(ref ReadOnlySpan<char> path, ref byte status) => path = Dated(path.ToString());

    [Hook(DotNetInternals.ReadLink, IsBefore = true)]
    public static void ReadLink(ref ReadOnlySpan<char> path) => path = ForReading(path.ToString());

    [Hook(DotNetInternals.OpenFolder, IsBefore = true)]
    public static void List(ref string path) => path = ForListing(path);

    /// <summary>For a folder that exists, the call only fails, so nothing needs to be copied.</summary>
    [Hook(DotNetInternals.MakeFolder, IsBefore = true)]
    public static void MakeFolder(ref ReadOnlySpan<char> path, ref int mode) =>
        path = Path.Exists(path.ToString()) ? ForReading(path.ToString()) : ForWriting(path.ToString());

    [Hook(DotNetInternals.DeleteFile, IsBefore = true)]
    [Hook(DotNetInternals.DeleteFolder, IsBefore = true)]
    public static void Delete(ref string path) => path = ForWriting(path);

    [Hook(DotNetInternals.SetMode, IsBefore = true)]
    [Hook(DotNetInternals.SetTimes, IsBefore = true)]
    [Hook(DotNetInternals.SetFlags, IsBefore = true)]
    public static void Change(ref string path, ref byte more) => path = ForWriting(path);

    [Hook(DotNetInternals.Link, IsBefore = true)]
    public static void Move(ref string from, ref string to) => (from, to) = (ForWriting(from), ForWriting(to));

    /// <summary>The target counts as changed too, because the system would write through the link.</summary>
    [Hook(DotNetInternals.SymbolicLink, IsBefore = true)]
    public static void Link(ref string target, ref string link)
    {
        var copy = ForWriting(Path.GetFullPath(target, Path.GetDirectoryName(Path.GetFullPath(link))!));
        target = Path.IsPathRooted(target) ? copy : target;
        link = ForWriting(link);
    }

    [Hook(DotNetInternals.RenameSpan, IsBefore = true)]
    public static void MoveSpan(ref ReadOnlySpan<char> from, ref ReadOnlySpan<char> to)
    {
        from = ForWriting(from.ToString());
        to = ForWriting(to.ToString());
    }

    [Hook(DotNetInternals.GetDirectory)]
    [Hook(DotNetInternals.WindowsGetDirectory)]
    public static string CurrentDirectory() => Own.Environment.Directory ?? HookSwitch.Outside(Directory.GetCurrentDirectory);

    [Hook(DotNetInternals.SetDirectory)]
    public static int ChangeDirectory(string path)
    {
        if (!Directory.Exists(path))
        {
            Marshal.SetLastPInvokeError(NoSuchFile);
            return -1;
        }

        Own.Environment.Directory = Path.GetFullPath(path);
        return 0;
    }

    [Hook("System.IO.Path", "GetTempFileName()")]
    public static string TemporaryFile()
    {
        var path = Path.Combine(Path.GetTempPath(), $"tmp{Guid.NewGuid():N}.tmp");
        File.WriteAllBytes(path, []);
        return path;
    }

    [Hook("System.IO.Directory", "CreateTempSubdirectory(String)")]
    public static DirectoryInfo TemporaryFolder(string? prefix) =>
        Directory.CreateDirectory(Path.Combine(Path.GetTempPath(), $"{prefix}{Guid.NewGuid():N}"));

    /// <summary>A watcher would wait in native code. Here it never reports a change.</summary>
    [Hook(DotNetInternals.WatchFiles)]
    public static void Watch(object watcher)
    {
        // Only a watcher that the user's code starts itself counts. Every host watches its settings, and seldom relies on that.
        if (HookSwitch.Outside(Caller.CalledMethod)
            is not ({ DeclaringType.Name: nameof(FileSystemWatcher) } or { DeclaringType.Name: "PhysicalFileProvider", Name: "Watch" }))
        {
            return;
        }

        if (Own.RunsTest)
        {
            World.Current.Lack ??= $"A file watcher never fires in a simulation, and one is started{HookSwitch.Outside(Caller.Here)}.";
        }
        else
        {
            Own.Watchers.Add((FileSystemWatcher)watcher);
        }
    }

    /// <param name="Path">As the program knows it.</param>
    /// <param name="IsReal">Whether the handle is of the user's own file, and not of a copy.</param>
    /// <param name="IsTemporary">Whether it is deleted when it is closed.</param>
    private sealed record OpenFile(string Path, bool IsReal, bool IsTemporary);
}
