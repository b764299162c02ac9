using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Npgsql;

namespace ActorLab.Exhibits.Experiment;

/// <summary>A real database for comparison. It works in one table with a random name, and drops it afterwards.</summary>
internal sealed class PostgresSessions : ISessionDatabase
{
    public static readonly string[] Levels = ["read-uncommitted", "read-committed", "snapshot-isolation", "serializable"];

    private const int Sessions = 3;

    private readonly string _table = $"actorlab_isolation_{Guid.NewGuid():N}";

    /// <summary>The first one sets up and watches; the others are the sessions.</summary>
    private readonly List<NpgsqlConnection> _connections = [];

    public string Description => $"PostgreSQL {_connections[0].PostgreSqlVersion}, which calls snapshot isolation REPEATABLE READ";

    public static async Task<ISessionDatabase> Start(string? connection, CancellationToken stopped)
    {
        var settings = new NpgsqlConnectionStringBuilder(Checked(connection)) { Pooling = false };
        var database = new PostgresSessions();
        try
        {
            for (var i = 0; i <= Sessions; i++)
            {
                database._connections.Add(new NpgsqlConnection(settings.ToString()));
                await database._connections[i].OpenAsync(stopped).ConfigureAwait(false);
            }

            await database.Query(0, $"CREATE TABLE {database._table} (key TEXT PRIMARY KEY, value TEXT NOT NULL)", stopped).ConfigureAwait(false);
            return database;
        }
        catch
        {
            await database.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    public async Task Reset(CancellationToken stopped)
    {
        await Query(0, $"DELETE FROM {_table}", stopped).ConfigureAwait(false);
        foreach (var (key, value) in AnomalyCase.Initial.Where(row => row.Value is not null))
        {
            await Query(0, $"INSERT INTO {_table} VALUES ($1, $2)", stopped, key, value).ConfigureAwait(false);
        }
    }

    public Task Begin(int session, string level, CancellationToken stopped) =>
        Query(session, $"BEGIN ISOLATION LEVEL {(level == IsolationLevel.SnapshotIsolation.Name ? "repeatable read" : level.Replace('-', ' '))}", stopped);

    public async Task<StepEvent> Execute(CaseStep step, CancellationToken stopped)
    {
        var sql = step.Verb switch
        {
            "read" => $"SELECT key, value FROM {_table} WHERE key = $1",
            "scan" => $"SELECT key, value FROM {_table}",
            "write" when AnomalyCase.Initial[step.Key!] is null => $"INSERT INTO {_table} VALUES ($1, $2)",
            "write" => $"UPDATE {_table} SET value = $2 WHERE key = $1",
            "commit" => "COMMIT",
            _ => "ROLLBACK",
        };
        try
        {
            return new StepEvent(step, await Query(step.Session, sql, stopped, step.Key, step.Value).ConfigureAwait(false));
        }
        catch (PostgresException conflict) when (conflict.SqlState is PostgresErrorCodes.SerializationFailure or PostgresErrorCodes.DeadlockDetected)
        {
            await Query(step.Session, "ROLLBACK", stopped).ConfigureAwait(false);
            return new StepEvent(step, Refusal: $"T{step.Session} was aborted: {conflict.MessageText}.");
        }
    }

    public async Task<int?> BlockerOf(int session, CancellationToken stopped)
    {
        var blockers = await Query(0, $"SELECT unnest(pg_blocking_pids({_connections[session].ProcessID}))::text, ''", stopped).ConfigureAwait(false);
        return _connections.FindIndex(connection => blockers.ContainsKey($"{connection.ProcessID}")) is var other and > 0 ? other : null;
    }

    public async ValueTask DisposeAsync()
    {
        foreach (var session in _connections.Skip(1))
        {
            await session.DisposeAsync().ConfigureAwait(false);
        }

        await using var first = _connections[0];
        if (first.State == System.Data.ConnectionState.Open)
        {
            await Query(0, $"DROP TABLE IF EXISTS {_table}", CancellationToken.None).ConfigureAwait(false);
        }
    }

    private static string Checked(string? connection)
    {
        try
        {
            return PostgresStore.Checked(connection ?? throw new BadInput($"--against postgres needs a connection string in {PostgresStore.Variable}."));
        }
        catch (FormatException error)
        {
            throw new BadInput(error.Message);
        }
    }

    private async Task<Map<string, string>> Query(int session, string sql, CancellationToken stopped, params string?[] values)
    {
        await using var command = new NpgsqlCommand(sql, _connections[session]);
        command.Parameters.AddRange(values.OfType<string>().Select(value => new NpgsqlParameter { Value = value }).ToArray());
        await using var reader = await command.ExecuteReaderAsync(stopped).ConfigureAwait(false);
        var rows = Map<string, string>.Empty;
        while (await reader.ReadAsync(stopped).ConfigureAwait(false))
        {
            rows = rows.Set(reader.GetString(0), reader.GetString(1));
        }

        return rows;
    }
}
