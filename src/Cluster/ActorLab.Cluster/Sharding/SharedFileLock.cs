using System.Runtime.InteropServices;
using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>
/// How nodes wait for each other at the shared SQLite file. SQLite sleeps ever longer between its tries, up to 100 ms, so the node that
/// has waited longest is the least likely to get the lock, and all transactions that need its entities wait with it.
/// </summary>
internal static unsafe partial class SharedFileLock
{
    /// <summary>Makes a connection try every millisecond, for about <see cref="SqliteStore.BusyTimeout"/>.</summary>
    public static SqliteConnection TryOften(SqliteConnection connection)
    {
        _ = SetBusyHandler(connection.Handle!.DangerousGetHandle(), &TriesAgain, 0);
        return connection;
    }

    [UnmanagedCallersOnly]
    private static int TriesAgain(nint argument, int tries)
    {
        Thread.Sleep(1);
        return tries < SqliteStore.BusyTimeout.TotalMilliseconds ? 1 : 0;
    }

    [LibraryImport("e_sqlite3", EntryPoint = "sqlite3_busy_handler")]
    private static partial int SetBusyHandler(nint connection, delegate* unmanaged<nint, int, int> handler, nint argument);
}
