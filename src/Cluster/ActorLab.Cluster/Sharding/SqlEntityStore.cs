using System.Data.Common;
using System.IO.Hashing;
using ActorLab.Core.Entities;

namespace ActorLab.Cluster;

/// <summary>
/// The entities of one kind in the shared database. Every change is one statement with the epoch in its condition, so the database does
/// the fencing: a node cannot be paused between the check and the write. For one thread.
/// </summary>
/// <param name="database">Where.</param>
/// <param name="prefix">Keeps scenarios, runs and kinds apart.</param>
/// <param name="diskType">What the bytes are.</param>
internal sealed class SqlEntityStore(EntityDatabase database, string prefix, Type diskType) : IEntityStore, IDisposable
{
    private readonly RecordForm _form = RecordForm.OfDisk(diskType);
    private readonly Dictionary<string, DbCommand> _commands = [];
    private DbConnection? _connection;

    public DbConnection Connect() => _connection ??= database.Open();

    /// <summary>The next call connects again.</summary>
    public void Disconnect()
    {
        foreach (var command in _commands.Values)
        {
            command.Dispose();
        }

        _commands.Clear();
        _connection?.Dispose();
        _connection = null;
    }

    public JournalRow<byte[]> Read(string key)
    {
        var command = Command($"SELECT epoch, node, life, version, form, checksum, disk FROM {database.Table} WHERE id = @id", key);
        using var row = command.ExecuteReader();
        if (!row.Read())
        {
            return new(Owner.Nobody, 0, null);
        }

        var disk = row[6] as byte[];
        return (disk is null ? null : Checksum(disk)) != row[5] as long?
            ? throw new DamagedDisk($"the checksum of {prefix}{key} is wrong")
            : new(
                new Owner(row.GetInt64(0), new NodeId(row.GetString(1)), row.GetInt64(2)),
                row.GetInt64(3),
                disk is null ? null : _form.Read(row.GetString(4), disk).ToArray());
    }

    public void Claim(string key, Owner owner)
    {
        var command = Command(
            owner.Epoch == 1
                ? $"INSERT INTO {database.Table} (id, epoch, node, life, version) VALUES (@id, @epoch, @node, @life, 0) ON CONFLICT DO NOTHING"
                : $"UPDATE {database.Table} SET epoch = @epoch, node = @node, life = @life WHERE id = @id AND epoch = @epoch - 1",
            key, ("epoch", owner.Epoch), ("node", owner.Node.Name), ("life", owner.Life));
        command.ExecuteNonQuery();
    }

    public bool Save(string key, long epoch, long version, byte[]? disk)
    {
        if (disk is not null)
        {
            var update = Command(
                $"UPDATE {database.Table} SET version = @version, form = @form, checksum = @checksum, disk = @disk " +
                "WHERE id = @id AND epoch = @epoch AND version < @version",
                key, ("epoch", epoch), ("version", version), ("form", _form.Id), ("checksum", Checksum(disk)), ("disk", disk));
            if (update.ExecuteNonQuery() == 1)
            {
                return true;
            }
        }

        var current = Command($"SELECT epoch FROM {database.Table} WHERE id = @id", key);
        return current.ExecuteScalar() as long? == epoch;
    }

    public void Dispose() => Disconnect();

    private static long Checksum(byte[] disk) => (long)XxHash3.HashToUInt64(disk);

    /// <summary>Commands are kept, because SQLite compiles a statement for each new one.</summary>
    private DbCommand Command(string sql, string key, params IEnumerable<(string Name, object Value)> values)
    {
        if (!_commands.TryGetValue(sql, out var command))
        {
            _commands[sql] = command = Connect().CreateCommand();
            command.CommandText = sql;
        }

        command.Parameters.Clear();
        foreach (var (name, value) in values.Append(("id", prefix + key)))
        {
            var parameter = command.CreateParameter();
            (parameter.ParameterName, parameter.Value) = ($"@{name}", value);
            command.Parameters.Add(parameter);
        }

        return command;
    }
}
