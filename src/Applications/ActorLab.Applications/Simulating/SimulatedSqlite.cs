using System.Runtime.InteropServices;
using System.Text;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// SQLite is native code, so no hook sees its files. This gives each host a file system of its own there, which leads to the host's files
/// and keeps its databases in memory apart. It also closes what a process leaves open.
/// </summary>
internal static unsafe class SimulatedSqlite
{
    private const int CannotOpen = 14;

    /// <summary>The words of <c>sqlite3_vfs</c> on a 64-bit system, and the places of three of its methods.</summary>
    private const int Words = 21, OpenWord = 5, DeleteWord = 6, FullPathWord = 8;

    private static readonly Dictionary<string, nint> FileSystems = [];

    private static delegate* unmanaged<nint, int, int> _register;
    private static delegate* unmanaged<nint, nint, nint, nint> _setRollbackHook;
    private static nint* _original;
    private static nint _default;

    /// <summary>Call it once in a worker.</summary>
    /// <exception cref="CannotSimulate">On Windows, SQLite cannot be given the hosts' files.</exception>
    public static void Install()
    {
        if (Environment.Is64BitProcess && ProgramContext.SqliteLibrary is { } path && NativeLibrary.TryLoad(path, out var library))
        {
            _original = ((delegate* unmanaged<byte*, nint*>)NativeLibrary.GetExport(library, "sqlite3_vfs_find"))(null);
            _register = (delegate* unmanaged<nint, int, int>)NativeLibrary.GetExport(library, "sqlite3_vfs_register");
            _setRollbackHook = (delegate* unmanaged<nint, nint, nint, nint>)NativeLibrary.GetExport(library, "sqlite3_rollback_hook");
        }
        else if (OperatingSystem.IsWindows())
        {
            throw new CannotSimulate(
                "The lab cannot load its SQLite, so a program would write its real databases: reinstall the lab, on a 64-bit .NET.");
        }
    }

    public static void Watch(SimulatedProcess process)
    {
        var handles = new List<SafeHandle>();
        process.HandleCreated = handle =>
        {
            if (handle.GetType().Name.StartsWith("sqlite3", StringComparison.Ordinal))
            {
                handles.RemoveAll(one => one.IsClosed);
                handles.Add(handle);
            }
        };

        // Statements first, because a connection stays open while it has any.
        process.ReleaseAtEnd(() =>
        {
            SqliteWrites.AreRefused = true;
            foreach (var handle in Enumerable.Reverse(handles))
            {
                Close(handle);
            }

            SqliteWrites.AreRefused = false;
        });
        if (_original is not null)
        {
            var own = FileSystemOf(process.Name);
            process.BeforeStep = () => MakeDefault(own);
        }
    }

    /// <summary>Closing rolls an open transaction back, which must not call the dead process's code.</summary>
    private static void Close(SafeHandle handle)
    {
        if (handle is { IsClosed: false, IsInvalid: false } && handle.GetType().Name == "sqlite3" && _original is not null)
        {
            _setRollbackHook(handle.DangerousGetHandle(), 0, 0);
        }

        handle.Dispose();
    }

    private static nint FileSystemOf(string host)
    {
        if (!FileSystems.TryGetValue(host, out var system))
        {
            const int nameWord = 3;
            var copy = (nint*)NativeMemory.Alloc(Words, (nuint)sizeof(nint));
            new Span<nint>(_original, Words).CopyTo(new Span<nint>(copy, Words));
            copy[nameWord] = Marshal.StringToCoTaskMemUTF8($"host {host}");
            copy[FullPathWord] = (nint)(delegate* unmanaged<nint, byte*, int, byte*, int>)&FullPath;
            copy[OpenWord] = (nint)(delegate* unmanaged<nint, nint, nint**, int, int*, int>)&Open;
            copy[DeleteWord] = (nint)(delegate* unmanaged<nint, nint, int, int>)&Delete;
            system = FileSystems[host] = (nint)copy;
        }

        return system;
    }

    private static void MakeDefault(nint system)
    {
        if (_default != system)
        {
            _default = system;
            _register(system, 1);
        }
    }

    [UnmanagedCallersOnly]
    private static int Open(nint system, nint name, nint** file, int flags, int* grantedFlags)
    {
        var open = (delegate* unmanaged<nint, nint, nint**, int, int*, int>)_original[OpenWord];
        var result = open(system, name, file, flags, grantedFlags);
        if (result == 0)
        {
            SqliteWrites.Opened(file, Marshal.PtrToStringUTF8(name));
        }

        return result;
    }

    [UnmanagedCallersOnly]
    private static int Delete(nint system, nint name, int syncsFolder)
    {
        SqliteWrites.Deleting(Marshal.PtrToStringUTF8(name)!);
        return ((delegate* unmanaged<nint, nint, int, int>)_original[DeleteWord])(system, name, syncsFolder);
    }

    [UnmanagedCallersOnly]
    private static int FullPath(nint system, byte* name, int size, byte* result)
    {
        try
        {
            var path = Marshal.PtrToStringUTF8((nint)name)!;
            if (HookSwitch.IsOn)
            {
                // What the user's last run has left in a write-ahead log belongs to the database.
                ProcessFiles.ForWriting($"{path}-wal");
                path = ProcessFiles.ForWriting(Path.GetFullPath(path));
                if (OperatingSystem.IsWindows())
                {
                    path = WindowsPaths.WithPrefix(path); // the path of a copy is much longer than the program's
                }
            }

            fixed (byte* mapped = Encoding.UTF8.GetBytes($"{path}\0"))
            {
                return ((delegate* unmanaged<nint, byte*, int, byte*, int>)_original[FullPathWord])(system, mapped, size, result);
            }
        }
        catch (Exception)
        {
            return CannotOpen; // no exception may pass through native code
        }
    }
}
