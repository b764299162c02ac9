using System.Runtime.InteropServices;
using System.Text;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// SQLite is native code, so no hook sees its files. This gives it the same files as the rest of its process, and does for it what the
/// death of a real process would.
/// </summary>
internal static unsafe class SimulatedSqlite
{
    private const int CannotOpen = 14;

    /// <summary>The place of <c>xFullPathname</c> in <c>sqlite3_vfs</c>, on a 64-bit system.</summary>
    private const int FullPathOffset = 64;

    private static delegate* unmanaged<nint, byte*, int, byte*, int> _fullPath;
    private static nint _library;

    /// <summary>Call it once in a worker.</summary>
    public static void Install()
    {
        if (ProgramContext.SqliteLibrary is null || !NativeLibrary.TryLoad(ProgramContext.SqliteLibrary, out _library)
            || OperatingSystem.IsWindows() || !Environment.Is64BitProcess)
        {
            return;
        }

        var slot = (nint*)(((delegate* unmanaged<byte*, nint>)Function("sqlite3_vfs_find"))(null) + FullPathOffset);
        _fullPath = (delegate* unmanaged<nint, byte*, int, byte*, int>)*slot;
        *slot = (nint)(delegate* unmanaged<nint, byte*, int, byte*, int>)&FullPath;
    }

    /// <summary>When the process ends, its open transactions are rolled back, which frees their locks.</summary>
    public static void Watch(SimulatedProcess process)
    {
        var connections = new List<SafeHandle>();
        process.HandleCreated = handle =>
        {
            if (handle.GetType().Name == "sqlite3")
            {
                connections.RemoveAll(one => one.IsClosed);
                connections.Add(handle);
            }
        };
        process.ReleaseAtEnd(() =>
        {
            foreach (var connection in connections.Where(one => one is { IsClosed: false, IsInvalid: false }))
            {
                RollBack(connection.DangerousGetHandle());
            }
        });
    }

    private static nint Function(string name) => NativeLibrary.GetExport(_library, name);

    private static void RollBack(nint connection)
    {
        var next = (delegate* unmanaged<nint, nint, nint>)Function("sqlite3_next_stmt");
        for (var statement = next(connection, 0); statement != 0; statement = next(connection, statement))
        {
            ((delegate* unmanaged<nint, int>)Function("sqlite3_reset"))(statement);
        }

        fixed (byte* sql = "rollback"u8)
        {
            ((delegate* unmanaged<nint, byte*, nint, nint, nint, int>)Function("sqlite3_exec"))(connection, sql, 0, 0, 0);
        }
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
                FileHooks.ForWriting($"{Path.GetFullPath(path)}-wal");
                path = FileHooks.ForWriting(Path.GetFullPath(path));
            }

            fixed (byte* mapped = Encoding.UTF8.GetBytes($"{path}\0"))
            {
                return _fullPath(system, mapped, size, result);
            }
        }
        catch (Exception)
        {
            return CannotOpen; // no exception may pass through native code
        }
    }
}
