using Microsoft.Data.Sqlite;
using Npgsql;

namespace ActorLab.Cluster;

/// <summary>What a failure of the disk means for the role.</summary>
internal enum DiskTrouble
{
    /// <summary>It may work again: the role crashes and boots from what the disk has.</summary>
    Passing,

    /// <summary>No room: the role halts, and nothing is lost.</summary>
    Full,

    /// <summary>What was kept cannot be read: the role halts before it forgets a promise.</summary>
    Damaged,
}

internal static class DiskTroubles
{
    private const int SqliteCorrupt = 11;
    private const int SqliteFull = 13;
    private const int SqliteNotADatabase = 26;

    /// <summary>The advice for a node that has lost its disk and cannot be replaced, with the reasons why it cannot.</summary>
    public static string StartOver(string node, IEnumerable<string> obstacles) =>
        "Without a copy, start over with lab up --fresh, which deletes the data of all nodes: "
        + $"{string.Concat(obstacles.Select(obstacle => $"{obstacle}, and "))}with an empty disk {node} could break what it promised.";

    // SQLite cannot enlarge the shared-memory file of its write-ahead log.
    private const int SqliteIoErrorShmSize = 4874;

    private const int LinuxNoSpace = 28;
    private const int WindowsDiskFull = unchecked((int)0x80070070);
    private const int WindowsHandleDiskFull = unchecked((int)0x80070027);

    public static DiskTrouble Of(Exception? failure) => failure switch
    {
        null => DiskTrouble.Passing,
        DamagedDisk or UnknownForm => DiskTrouble.Damaged,
        PostgresException { SqlState: PostgresErrorCodes.DiskFull } => DiskTrouble.Full,
        PostgresException { SqlState: PostgresErrorCodes.DataCorrupted or PostgresErrorCodes.IndexCorrupted or PostgresErrorCodes.UndefinedTable } => DiskTrouble.Damaged,
        SqliteException { SqliteErrorCode: SqliteFull } => DiskTrouble.Full,
        SqliteException { SqliteExtendedErrorCode: SqliteIoErrorShmSize } => DiskTrouble.Full,
        SqliteException { SqliteErrorCode: SqliteCorrupt or SqliteNotADatabase } => DiskTrouble.Damaged,
        IOException { HResult: LinuxNoSpace or WindowsDiskFull or WindowsHandleDiskFull } => DiskTrouble.Full,
        AggregateException many => many.InnerExceptions.Select(Of).Max(),
        _ => Of(failure.InnerException),
    };

    /// <summary>Whether the drive of a folder has enough room for a role to get somewhere. False if that cannot be found out.</summary>
    public static bool HasRoom(string folder)
    {
        try
        {
            return new DriveInfo(folder).AvailableFreeSpace >= 1 << 20;
        }
        catch (Exception e) when (e is IOException or UnauthorizedAccessException or ArgumentException)
        {
            return false;
        }
    }

    /// <summary>The part of a failure that tells its trouble: around it stands what failed for that reason, such as to roll back.</summary>
    public static Exception CauseOf(Exception failure) => failure switch
    {
        AggregateException many => CauseOf(many.InnerExceptions.MaxBy(Of)!),
        { InnerException: { } inner } when Of(inner) == Of(failure) => CauseOf(inner),
        _ => failure,
    };

    /// <summary>Why a role halts whose disk cannot be read, and what to do.</summary>
    /// <param name="role">Whose disk it is.</param>
    /// <param name="failure">What reading it ended with.</param>
    /// <param name="advice">How to go on without it.</param>
    public static string Sentence(Address role, Exception failure, string advice) => CauseOf(failure) switch
    {
        UnknownForm form => $"The stored data of {role} is incompatible: {form.Message}. Run the version that wrote it, or start over with lab up --fresh.",
        var cause => $"The stored data of {role} cannot be read: {cause.Message}. Restore a copy. {advice}",
    };
}
