namespace ActorLab.Seeded;

// The rows for files: every call with a path that the core library or that for tar files makes to a Unix system.
public static partial class DotNetInternals
{
    private const string Unix = "Interop+Sys";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string OpenFile = "Open(String,OpenFlags,Int32)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string Stat = "Stat(String,FileStatus&)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string StatSpan = "Stat(ReadOnlySpan`1,FileStatus&)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string StatLink = "LStat(String,FileStatus&)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string StatLinkSpan = "LStat(ReadOnlySpan`1,FileStatus&)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string Access = "Access(String,AccessMode)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string ReadLink = "ReadLink(ReadOnlySpan`1)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string OpenFolder = "OpenDir(String)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string MakeFolder = "MkDir(ReadOnlySpan`1,Int32)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string DeleteFile = "Unlink(String)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string DeleteFolder = "RmDir(String)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetMode = "ChMod(String,Int32)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetTimes = "UTimensat(String,TimeSpec*)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetFlags = "LChflags(String,UInt32)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string RenameSpan = "Rename(ReadOnlySpan`1,ReadOnlySpan`1)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string Link = "Link(String,String)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SymbolicLink = "SymLink(String,String)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string GetDirectory = "GetCwd()";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetDirectory = "ChDir(String)";

    [MemberOf("Microsoft.Win32.SafeHandles.SafeFileHandle", IsUnixOnly = true)]
    public const string FileOpened = "Init(String,FileMode,FileAccess,FileShare,FileOptions,Int64,Int64&,UnixFileMode&)";

    [MemberOf("Microsoft.Win32.SafeHandles.SafeFileHandle", IsUnixOnly = true)]
    public const string CloseFile = "ReleaseHandle()";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SyncFile = "FSync(SafeFileHandle)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string TruncateFile = "FTruncate(SafeFileHandle,Int64)";

    [MemberOf(Unix, "System.IO.MemoryMappedFiles", IsUnixOnly = true)]
    public const string SyncMapping = "MSync(IntPtr,UInt64,MemoryMappedSyncFlags)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetModeOfHandle = "FChMod(SafeFileHandle,Int32)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetTimesOfHandle = "FUTimens(SafeHandle,TimeSpec*)";

    [MemberOf(Unix, IsUnixOnly = true)]
    public const string SetFlagsOfHandle = "FChflags(SafeHandle,UInt32)";

    [MemberOf("System.IO.FileStatus", IsUnixOnly = true)]
    public const string FileDate = "UnixTimeToDateTimeOffset(Int64,Int64)";

    [MemberOf(Unix, "System.Formats.Tar", IsUnixOnly = true)]
    public const string StatLinkOfTar = "LStat(String,FileStatus&) ";

    [MemberOf("System.IO.FileSystemWatcher", "System.IO.FileSystem.Watcher")]
    public const string WatchFiles = "StartRaisingEventsIfNotDisposed()";
}
