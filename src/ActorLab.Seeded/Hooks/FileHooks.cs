using System.Runtime.CompilerServices;
using System.Runtime.InteropServices;
using Microsoft.Win32.SafeHandles;

namespace ActorLab.Seeded;

/// <summary>Sends each path through the process's <see cref="VirtualDisk"/>, just before .NET hands it to the system.</summary>
internal static class FileHooks
{
    /// <summary>The bits of .NET's own flags for opening a file that write, create or truncate it.</summary>
    private const int ChangingFlags = 0x1 | 0x2 | 0x20 | 0x80;
    private const int NoSuchFile = 2;

    private static readonly ConditionalWeakTable<SafeFileHandle, string> DeletedOnClose = [];

    private static SimulatedProcess Own => World.Current.Process;

    /// <returns>The real path of a file that the calling process is about to change.</returns>
    public static string ForWriting(string path) => Map(path, (disk, one) => disk.ForWriting(one));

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

        // .NET would delete it by the program's path, also from a finalizer, where that is the user's real file.
        if (options.HasFlag(FileOptions.DeleteOnClose))
        {
            DeletedOnClose.Add(handle, path);
            options &= ~FileOptions.DeleteOnClose;
        }

        if (access != FileAccess.Read || ForReading(path) != path)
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
        if (Own is { IsDead: false, Disk: not null } && DeletedOnClose.TryGetValue((SafeFileHandle)handle, out var path))
        {
            File.Delete(path);
        }
    }

    [Hook(DotNetInternals.Stat, IsBefore = true)]
    [Hook(DotNetInternals.StatLink, IsBefore = true)]
    [Hook(DotNetInternals.Access, IsBefore = true)]
    public static void Inspect(ref string path, ref byte more) => path = ForReading(path);

    [Hook(DotNetInternals.StatSpan, IsBefore = true)]
    [Hook(DotNetInternals.StatLinkSpan, IsBefore = true)]
    public static void InspectSpan(ref ReadOnlySpan<char> path, ref byte status) => path = ForReading(path.ToString());

    [Hook(DotNetInternals.ReadLink, IsBefore = true)]
    public static void ReadLink(ref ReadOnlySpan<char> path) => path = ForReading(path.ToString());

    [Hook(DotNetInternals.OpenFolder, IsBefore = true)]
    public static void List(ref string path) => path = Map(path, (disk, one) => disk.ForListing(one));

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

    [Hook(DotNetInternals.Rename, IsBefore = true)]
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
    }

    private static string ForReading(string path) => Map(path, (disk, one) => disk.ForReading(one));

    private static string Map(string path, Func<VirtualDisk, string, string> map)
    {
        if (Own.Disk is not { } disk)
        {
            return path;
        }

        var full = Path.IsPathRooted(path) || path.Length == 0 ? path : Path.GetFullPath(path);
        using var outside = new HookSwitch.Off();
        return Own.IsDead ? throw new ProcessEnded() : map(disk, full);
    }
}
