using System.Collections.Concurrent;
using System.Runtime.InteropServices;
using ActorLab.Seeded;

namespace ActorLab.Applications;

/// <summary>
/// Reports SQLite's writes and syncs to the <see cref="UnsyncedFiles"/> of their host. So a loss of power takes the commits that
/// <c>PRAGMA synchronous</c> has left unsynced. An <c>sqlite3_file</c> begins with the address of its methods, and gets a changed copy.
/// </summary>
internal static unsafe class SqliteWrites
{
    private const int IoError = 10;

    /// <summary>The words of <c>sqlite3_io_methods</c>, and the places of three of its methods.</summary>
    private const int Words = 19, WriteWord = 3, TruncateWord = 4, SyncWord = 5;

    /// <summary>The copies, by the addresses of their originals. Each has that address in one more word.</summary>
    private static readonly Dictionary<nint, nint> Methods = [];

    /// <summary>The real paths, by the addresses of the files. A finalizer may close a connection on its own thread.</summary>
    private static readonly ConcurrentDictionary<nint, string> Paths = [];

    /// <summary>
    /// Set it while the connections of a dead process are closed. Closing would otherwise copy a write-ahead log into its database, and so
    /// save what the process had not synced.
    /// </summary>
    public static bool AreRefused { get; set; }

    private static UnsyncedFiles? Unsynced => HookSwitch.IsOn ? World.Current.Process.Disk?.Unsynced : null;

    /// <param name="file">An <c>sqlite3_file</c>.</param>
    /// <param name="path">Null for a temporary file.</param>
    public static void Opened(nint** file, string? path)
    {
        if (path is not null && Unsynced is not null && World.Current.Process.Disk!.IsCopy(path))
        {
            using var outside = new HookSwitch.Off();
            Paths[(nint)file] = path;
            *file = CopyOf(*file);
        }
    }

    public static void Deleting(string path) => Unsynced?.Synced(path);

    private static nint* CopyOf(nint* original)
    {
        if (!Methods.TryGetValue((nint)original, out var known))
        {
            var copy = (nint*)NativeMemory.Alloc(Words + 1, (nuint)sizeof(nint));
            new Span<nint>(original, Words).CopyTo(new Span<nint>(copy, Words));
            copy[Words] = (nint)original;
            copy[WriteWord] = (nint)(delegate* unmanaged<nint**, byte*, int, long, int>)&Write;
            copy[TruncateWord] = (nint)(delegate* unmanaged<nint**, long, int>)&Truncate;
            copy[SyncWord] = (nint)(delegate* unmanaged<nint**, int, int>)&Sync;
            known = Methods[(nint)original] = (nint)copy;
        }

        return (nint*)known;
    }

    private static nint Original(nint** file, int word) => ((nint*)(*file)[Words])[word];

    [UnmanagedCallersOnly]
    private static int Write(nint** file, byte* bytes, int count, long offset) => MayOverwrite(file, offset, count)
        ? ((delegate* unmanaged<nint**, byte*, int, long, int>)Original(file, WriteWord))(file, bytes, count, offset)
        : IoError;

    [UnmanagedCallersOnly]
    private static int Truncate(nint** file, long length) => MayOverwrite(file, length, int.MaxValue)
        ? ((delegate* unmanaged<nint**, long, int>)Original(file, TruncateWord))(file, length)
        : IoError;

    /// <summary>The real file is a copy that ends with the run, so it needs no real sync.</summary>
    [UnmanagedCallersOnly]
    private static int Sync(nint** file, int flags)
    {
        Unsynced?.Synced(Paths[(nint)file]);
        return 0;
    }

    private static bool MayOverwrite(nint** file, long offset, long length)
    {
        if (AreRefused)
        {
            return false;
        }

        try
        {
            Unsynced?.Overwriting(Paths[(nint)file], offset, length);
            return true;
        }
        catch (IOException)
        {
            return false; // no exception may pass through native code
        }
    }
}
