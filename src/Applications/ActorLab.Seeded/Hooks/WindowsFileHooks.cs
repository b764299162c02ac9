using System.Reflection;
using System.Runtime.CompilerServices;
using Microsoft.Win32.SafeHandles;
using static ActorLab.Seeded.ProcessFiles;

namespace ActorLab.Seeded;

/// <summary>What <see cref="FileHooks"/> does, for the calls that .NET makes to Windows.</summary>
internal static class WindowsFileHooks
{
    /// <summary>GENERIC_READ, FILE_GENERIC_READ and FILE_EXECUTE. Any other right counts as a change.</summary>
    private const int ReadingRights = int.MinValue | 0x12_0089 | 0x20;

    /// <summary>SE_FILE_OBJECT. Registry keys and services have access control lists too.</summary>
    private const uint FileObject = 1;

    private static readonly ConditionalWeakTable<object, string> WrittenPaths = [];

    private static SimulatedProcess Own => World.Current.Process;

    [Hook(DotNetInternals.WindowsCreateFileSimply, IsBefore = true)]
    public static void Open(ref string path, ref int rights, ref FileShare share, ref FileMode mode, ref FileOptions options)
    {
        var changes = (rights & ~ReadingRights) != 0 || mode != FileMode.Open || options.HasFlag(FileOptions.DeleteOnClose);
        path = changes ? ForWriting(path) : ForReading(path);
        if (!changes && Own.Disk?.IsCopy(path) == false)
        {
            share = FileShare.ReadWrite | FileShare.Delete; // the other hosts read the same real file
        }
    }

    [Hook(DotNetInternals.WindowsCreateFile, IsBefore = true)]
    [Hook(DotNetInternals.WindowsCreateFileWithAcl, IsBefore = true)]
    public static void OpenWithSecurity(
        ref string path, ref int rights, ref FileShare share, ref nint security, ref FileMode mode, ref FileOptions options,
        ref nint template)
    {
        options &= ~FileOptions.Asynchronous;
        Open(ref path, ref rights, ref share, ref mode, ref options);
    }

    /// <summary>A kill closes the file, and so frees its lock, but flushes nothing. The path is the real one by now.</summary>
    [Hook(DotNetInternals.WindowsCreateFile, IsAfter = true)]
    [Hook(DotNetInternals.WindowsCreateFileWithAcl, IsAfter = true)]
    public static SafeFileHandle Opened(
        SafeFileHandle handle, string path, int rights, FileShare share, nint security, FileMode mode, FileOptions options, nint template)
    {
        if (handle.IsInvalid || Own.Disk is not { } disk)
        {
            return handle;
        }

        var writes = (rights & ~ReadingRights) != 0;
        if (writes)
        {
            WrittenPaths.AddOrUpdate(handle, path);
        }

        if (writes || disk.IsCopy(WindowsPaths.WithoutPrefix(path)))
        {
            Own.ReleaseAtEnd(handle.Dispose);
        }

        return handle;
    }

    /// <summary>Windows may set the date of a write as late as the close, so the file is dated after it.</summary>
    [Hook(DotNetInternals.WindowsCloseFile, IsAfter = true)]
    public static bool Closed(bool succeeded, object handle)
    {
        if (!Own.IsDead && WrittenPaths.TryGetValue(handle, out var path))
        {
            Dated(path);
        }

        return succeeded;
    }

    /// <summary>Overlapped I/O would complete on a thread outside the run. Without it, .NET uses the thread pool, as on Unix.</summary>
    [Hook(DotNetInternals.WindowsOpenHandle, IsBefore = true)]
    [Hook(DotNetInternals.WindowsOpenStream, IsBefore = true)]
    public static void OpenSynchronously(
        ref string path, ref FileMode mode, ref FileAccess access, ref FileShare share, ref FileOptions options, ref long size,
        ref UnixFileMode? permissions) => options &= ~FileOptions.Asynchronous;

    /// <inheritdoc cref="OpenSynchronously"/>
    [Hook(DotNetInternals.WindowsStreamOfHandle, IsBefore = true)]
    public static void WrapSynchronously(object stream, ref SafeFileHandle handle, ref FileAccess access, ref int size, ref bool isAsync) =>
        isAsync = false;

    /// <inheritdoc cref="FileHooks.ReadDate"/>
    [Hook(DotNetInternals.WindowsFileDate)]
    [Hook(DotNetInternals.WindowsListedDate)]
    public static DateTimeOffset ReadDate(ref long fileTime)
    {
        var date = DateTime.FromFileTimeUtc(fileTime);
        return IsOfThisRun(date) ? World.Epoch : date;
    }

    [Hook(DotNetInternals.WindowsGetAttributes, IsBefore = true)]
    [Hook(DotNetInternals.WindowsGetAttributesForAcl, IsBefore = true)]
    public static void Inspect(ref string path, ref int level, ref byte attributes) => path = Dated(path);

    [Hook(DotNetInternals.WindowsFindFile, IsBefore = true)]
    public static void Find(ref string pattern, ref byte found) =>
        pattern = pattern is [.. var folder, '*'] ? $"{ForListing(folder)}*" : ForReading(pattern);

    [Hook(DotNetInternals.WindowsOpenFolder, IsBefore = true)]
    public static void List(ref string path, ref int rights, ref FileShare share, ref FileMode mode, ref int options) =>
        path = ForListing(path);

    /// <summary>.NET would open it relative to its parent, which may be a copy while the subfolder is still the real one.</summary>
    [Hook(DotNetInternals.WindowsListSubfolder)]
    public static nint ListSubfolder(object enumerator, ReadOnlySpan<char> name, string path)
    {
        const bool ignoreNotFound = true;
        var definition = DotNetInternals.Member(DotNetInternals.WindowsListFolder).Require();
        var open = (MethodInfo)enumerator.GetType().GetMemberWithSameMetadataDefinitionAs(definition);
        return open.CreateDelegate<Func<string, bool, nint>>(enumerator)(path, ignoreNotFound);
    }

    [Hook(DotNetInternals.WindowsDeleteFile, IsBefore = true)]
    [Hook(DotNetInternals.WindowsDeleteFolder, IsBefore = true)]
    [Hook(DotNetInternals.WindowsDeleteMountPoint, IsBefore = true)]
    [Hook(DotNetInternals.WindowsEncrypt, IsBefore = true)]
    [Hook(DotNetInternals.WindowsDecrypt, IsBefore = true)]
    public static void Change(ref string path) => path = ForWriting(path);

    [Hook(DotNetInternals.WindowsMakeFolder, IsBefore = true)]
    [Hook(DotNetInternals.WindowsMakeFolderWithAcl, IsBefore = true)]
    [Hook(DotNetInternals.WindowsSetAttributes, IsBefore = true)]
    public static void ChangeWithAttributes(ref string path, ref byte attributes) => path = ForWriting(path);

    [Hook(DotNetInternals.WindowsCopy, IsBefore = true)]
    public static void Copy(ref string from, ref string to, ref bool failsIfExists) => (to, from) = (ForWriting(to), ForReading(from));

    [Hook(DotNetInternals.WindowsMove, IsBefore = true)]
    public static void Move(ref string from, ref string to, ref bool overwrites) => FileHooks.Move(ref from, ref to);

    [Hook(DotNetInternals.WindowsReplace, IsBefore = true)]
    public static void Replace(ref string to, ref string from, ref string? backup, ref int flags, ref nint exclude, ref nint reserved)
    {
        FileHooks.Move(ref from, ref to);
        if (backup is not null)
        {
            backup = ForWriting(backup);
        }
    }

    [Hook(DotNetInternals.WindowsSymbolicLink, IsBefore = true)]
    public static void SymbolicLink(ref string link, ref string target, ref bool isFolder) => FileHooks.Link(ref target, ref link);

    [Hook(DotNetInternals.WindowsHardLink, IsBefore = true)]
    public static void HardLink(ref string link, ref string target) => FileHooks.Move(ref target, ref link);

    [Hook(DotNetInternals.WindowsGetAcl, IsBefore = true)]
    public static void GetAcl(
        ref string name, ref uint kind, ref uint parts, ref nint owner, ref nint group, ref nint access, ref nint audit, ref nint all)
    {
        if (kind == FileObject)
        {
            name = WindowsPaths.WithPrefix(ForReading(name));
        }
    }

    [Hook(DotNetInternals.WindowsSetAcl, IsBefore = true)]
    public static void SetAcl(
        ref string name, ref uint kind, ref uint parts, ref byte[] owner, ref byte[] group, ref byte[] access, ref byte[] audit)
    {
        if (kind == FileObject)
        {
            name = WindowsPaths.WithPrefix(ForWriting(name));
        }
    }

    [Hook(DotNetInternals.WindowsSetDirectory)]
    public static bool ChangeDirectory(string path) => FileHooks.ChangeDirectory(path) == 0;

    /// <summary>Windows would start from the directory of the real process.</summary>
    [Hook(DotNetInternals.WindowsFullPath, IsBefore = true)]
    public static void Resolve(ref string path)
    {
        if (!Path.IsPathFullyQualified(path) && Own.Environment.Directory is { } directory)
        {
            using var outside = new HookSwitch.Off();
            path = Path.GetFullPath(path, directory);
        }
    }
}
