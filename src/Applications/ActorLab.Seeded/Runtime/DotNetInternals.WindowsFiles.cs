namespace ActorLab.Seeded;

// The rows for files on Windows: the calls with a path that the core library and those for access control make to the system.
public static partial class DotNetInternals
{
    private const string Kernel32 = "Interop+Kernel32";
    private const string Advapi32 = "Interop+Advapi32";
    private const string FileAcls = "System.IO.FileSystem.AccessControl";
    private const string FileEnumerator = "System.IO.Enumeration.FileSystemEnumerator`1";
    private const string FileHandle = "Microsoft.Win32.SafeHandles.SafeFileHandle";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsCreateFile = "CreateFile(String,Int32,FileShare,SECURITY_ATTRIBUTES*,FileMode,Int32,IntPtr)";

    [MemberOf(Kernel32, FileAcls, IsWindowsOnly = true)]
    public const string WindowsCreateFileWithAcl = "CreateFile(String,Int32,FileShare,SECURITY_ATTRIBUTES*,FileMode,Int32,IntPtr) ";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsCreateFileSimply = "CreateFile(String,Int32,FileShare,FileMode,Int32)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsOpenFolder = "CreateFile_IntPtr(String,Int32,FileShare,FileMode,Int32)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsFindFile = "FindFirstFile(String,WIN32_FIND_DATA&)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsGetAttributes = "GetFileAttributesEx(String,GET_FILEEX_INFO_LEVELS,WIN32_FILE_ATTRIBUTE_DATA&)";

    [MemberOf(Kernel32, FileAcls, IsWindowsOnly = true)]
    public const string WindowsGetAttributesForAcl = "GetFileAttributesEx(String,GET_FILEEX_INFO_LEVELS,WIN32_FILE_ATTRIBUTE_DATA&) ";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsSetAttributes = "SetFileAttributes(String,Int32)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsMakeFolder = "CreateDirectory(String,SECURITY_ATTRIBUTES*)";

    [MemberOf(Kernel32, FileAcls, IsWindowsOnly = true)]
    public const string WindowsMakeFolderWithAcl = "CreateDirectory(String,SECURITY_ATTRIBUTES*) ";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsDeleteFile = "DeleteFile(String)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsDeleteFolder = "RemoveDirectory(String)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsDeleteMountPoint = "DeleteVolumeMountPoint(String)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsCopy = "CopyFile(String,String,Boolean)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsMove = "MoveFile(String,String,Boolean)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsReplace = "ReplaceFile(String,String,String,Int32,IntPtr,IntPtr)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsSymbolicLink = "CreateSymbolicLink(String,String,Boolean)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsHardLink = "CreateHardLink(String,String)";

    [MemberOf(Kernel32, IsWindowsOnly = true)]
    public const string WindowsSetDirectory = "SetCurrentDirectory(String)";

    [MemberOf(Advapi32, IsWindowsOnly = true)]
    public const string WindowsEncrypt = "EncryptFile(String)";

    [MemberOf(Advapi32, IsWindowsOnly = true)]
    public const string WindowsDecrypt = "DecryptFile(String)";

    [MemberOf(Advapi32, "System.Security.AccessControl", IsWindowsOnly = true)]
    public const string WindowsGetAcl = "GetSecurityInfoByName(String,UInt32,UInt32,IntPtr&,IntPtr&,IntPtr&,IntPtr&,IntPtr&)";

    [MemberOf(Advapi32, "System.Security.AccessControl", IsWindowsOnly = true)]
    public const string WindowsSetAcl = "SetSecurityInfoByName(String,UInt32,UInt32,Byte[],Byte[],Byte[],Byte[])";

    [MemberOf("System.Environment", IsWindowsOnly = true)]
    public const string WindowsGetDirectory = "get_CurrentDirectoryCore()";

    [MemberOf("System.IO.Path", IsWindowsOnly = true)]
    public const string WindowsFullPath = "GetFullPathInternal(String)";

    [MemberOf(FileEnumerator, IsWindowsOnly = true)]
    public const string WindowsListFolder = "CreateDirectoryHandle(String,Boolean)";

    [MemberOf(FileEnumerator, IsWindowsOnly = true)]
    public const string WindowsListSubfolder = "CreateRelativeDirectoryHandle(ReadOnlySpan`1,String)";

    [MemberOf($"{Kernel32}+FILE_TIME", IsWindowsOnly = true)]
    public const string WindowsFileDate = "ToDateTimeOffset()";

    [MemberOf("Interop+LongFileTime", IsWindowsOnly = true)]
    public const string WindowsListedDate = "ToDateTimeOffset() ";

    [MemberOf(FileHandle, IsWindowsOnly = true)]
    public const string WindowsOpenHandle = "Open(String,FileMode,FileAccess,FileShare,FileOptions,Int64,Nullable`1)";

    [MemberOf(FileHandle, IsWindowsOnly = true)]
    public const string WindowsCloseFile = "ReleaseHandle() ";

    [MemberOf("System.IO.Strategies.FileStreamHelpers", IsWindowsOnly = true)]
    public const string WindowsOpenStream = "ChooseStrategyCore(String,FileMode,FileAccess,FileShare,FileOptions,Int64,Nullable`1)";

    [MemberOf("System.IO.FileStream", IsWindowsOnly = true)]
    public const string WindowsStreamOfHandle = ".ctor(SafeFileHandle,FileAccess,Int32,Boolean)";

    [MemberOf("System.Threading.ThreadPoolBoundHandle", IsWindowsOnly = true)]
    public const string WindowsBindHandle = "BindHandle(SafeHandle)";
}
