using System.Runtime.InteropServices;

namespace ActorLab.Seeded;

/// <summary>
/// The calls of the C library that confinement and simulated disks need. No hook sees them. All numbers here are those of Linux on x64.
/// </summary>
public static unsafe partial class LibC
{
    public const int ReadWrite = 2, OnlyPath = 0x20_0000, NoFollow = 0x2_0000, CloseOnExec = 0x8_0000;

    /// <returns>Where a path leads once all links are resolved; null if nothing is there.</returns>
    public static string? Resolve(string path, bool followsLastLink = true)
    {
        var descriptor = open(path, OnlyPath | CloseOnExec | (followsLastLink ? 0 : NoFollow));
        if (descriptor < 0)
        {
            return null;
        }

        var target = stackalloc byte[4_096];
        var length = readlink($"/proc/self/fd/{descriptor}", target, 4_096);
        _ = close(descriptor);
        return length < 0 ? null : Marshal.PtrToStringUTF8((nint)target, (int)length);
    }

    /// <returns>Null unless the path leads to a regular file.</returns>
    public static ulong? InodeOfFile(string path)
    {
        const int currentFolder = -100, typeAndInode = 0x101, modeAt = 28, inodeAt = 32, typeBits = 0xF000, regular = 0x8000;
        var status = stackalloc byte[256];
        var isFile = statx(currentFolder, path, 0, typeAndInode, status) == 0 && (*(ushort*)(status + modeAt) & typeBits) == regular;
        return isFile ? *(ulong*)(status + inodeAt) : null;
    }

    [LibraryImport("libc", SetLastError = true)]
    public static partial nint syscall(nint number, nint first, nint second, nint third, nint fourth, nint fifth = 0);

    [LibraryImport("libc")]
    public static partial int prctl(int option, nint second, nint third, nint fourth, nint fifth);

    [LibraryImport("libc")]
    public static partial int sigaction(int signal, nint[] action, nint old);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int open(string path, int flags);

    [LibraryImport("libc")]
    public static partial nint pread(int descriptor, byte* buffer, nint count, long offset);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    public static partial nint getxattr(string path, string name, byte* value, nint size);

    [LibraryImport("libc")]
    public static partial int close(int descriptor);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    public static partial int setenv(string name, string value, int overwrites);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8, SetLastError = true)]
    public static partial int execv(string program, string?[] arguments);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    private static partial nint readlink(string path, byte* buffer, nint size);

    [LibraryImport("libc", StringMarshalling = StringMarshalling.Utf8)]
    private static partial int statx(int folder, string path, int flags, int wanted, byte* status);
}
