using Microsoft.Data.Sqlite;

namespace ActorLab.Cluster;

/// <summary>
/// Whose journal a SQLite file is; it says so itself. The data folder tells its owner too, but a file that was copied into it from
/// another node would be read as an empty disk, since a role finds its events by its name.
/// </summary>
/// <param name="Lab">See <see cref="NodeConfig.LabId"/>; empty for no check.</param>
/// <param name="Node">Its name.</param>
public sealed record JournalOwner(string Lab, string Node)
{
    /// <summary>Names the owner in the file, unless it names one already.</summary>
    /// <param name="journal">The file.</param>
    /// <param name="isShared">Whether it is that of the entities, whose rows belong to no node.</param>
    /// <returns>Who has it, if that is somebody else, such as <c>node n2</c>; else null.</returns>
    internal string? Claim(SqliteConnection journal, bool isShared = false)
    {
        using var command = journal.CreateCommand();
        command.CommandText = "CREATE TABLE IF NOT EXISTS owner (lab TEXT NOT NULL, node TEXT NOT NULL); SELECT lab, node FROM owner";
        using (var reader = command.ExecuteReader())
        {
            if (reader.Read())
            {
                return reader.GetString(1) != Node ? $"node {reader.GetString(1)}"
                    : Lab != "" && reader.GetString(0) != Lab ? "another lab"
                    : null;
            }
        }

        if (!isShared && Stranger(journal) is { } node)
        {
            return $"node {node}";
        }

        // The checkpoint brings the name into the file itself: a log that was left beside it never tells of another owner.
        command.CommandText = "INSERT INTO owner VALUES ($lab, $node); PRAGMA wal_checkpoint(TRUNCATE)";
        command.Parameters.AddWithValue("$lab", Lab);
        command.Parameters.AddWithValue("$node", Node);
        command.ExecuteNonQuery();
        return null;
    }

    /// <summary>Another node whose roles kept something here: files of earlier builds name no owner, but roles, as SCENARIO/NODE/ROLE.</summary>
    private string? Stranger(SqliteConnection journal)
    {
        using var command = journal.CreateCommand();
        command.CommandText = """
            SELECT persistence_id FROM (SELECT persistence_id FROM journal UNION ALL SELECT persistence_id FROM snapshot)
            WHERE instr(persistence_id, $mine) = 0 LIMIT 1
            """;
        command.Parameters.AddWithValue("$mine", $"/{Node}/");
        return (command.ExecuteScalar() as string)?.Split('/')[1];
    }
}
