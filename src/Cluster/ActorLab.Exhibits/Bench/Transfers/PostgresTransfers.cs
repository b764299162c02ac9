using System.Diagnostics;
using ActorLab.Console;
using ActorLab.Core;
using Npgsql;

namespace ActorLab.Exhibits;

/// <summary>
/// PostgreSQL at its best without giving anything up: prepared statements, one round trip for a transaction, and a sync before each
/// commit is acknowledged.
/// </summary>
internal sealed class PostgresTransfers(PostgresServer server) : ITransferTarget
{
    /// <summary>Scanning the small table would make every transfer conflict with every other, so it has to use the index.</summary>
    private const string Settings = "-c default_transaction_isolation=serializable -c synchronous_commit=on -c enable_seqscan=off";

    private const string Update = "UPDATE accounts SET balance = balance + $1 WHERE name = $2";

    private readonly NpgsqlDataSource _source = NpgsqlDataSource.Create($"{server.Connection};Pooling=false;Options={Settings}");
    private readonly List<NpgsqlConnection> _connections = [];
    private readonly List<NpgsqlBatch> _transfers = [];

    public string Name => "postgres";

    public static async Task<ITransferTarget> Start(int clients, Seq<string> accounts, CancellationToken stopped)
    {
        var target = new PostgresTransfers(await PostgresServer.Start(hasPassword: true, stopped).ConfigureAwait(false));
        try
        {
            await target.Prepare(clients, accounts, stopped).ConfigureAwait(false);
            return target;
        }
        catch
        {
            await target.DisposeAsync().ConfigureAwait(false);
            throw;
        }
    }

    /// <summary>A batch is one transaction.</summary>
    public async Task<bool> Transfer(int client, string first, string second, int amount, CancellationToken stopped)
    {
        var (one, other) = (_transfers[client].BatchCommands[0].Parameters, _transfers[client].BatchCommands[1].Parameters);
        (one[0].Value, one[1].Value, other[0].Value, other[1].Value) = (amount, first, -amount, second);
        try
        {
            await _transfers[client].ExecuteNonQueryAsync(stopped).ConfigureAwait(false);
            return true;
        }
        catch (PostgresException conflict) when (conflict.SqlState == PostgresErrorCodes.SerializationFailure)
        {
            return false;
        }
    }

    public async Task<Dictionary<string, long>> Balances(CancellationToken stopped) =>
        (await Rows("SELECT name, balance FROM accounts", row => (row.GetString(0), row.GetInt64(1)), stopped).ConfigureAwait(false))
            .ToDictionary();

    /// <summary>Of the clients' backends and the background processes. Those of autovacuum come and go, and are left out.</summary>
    public async Task<TimeSpan> Processor(CancellationToken stopped)
    {
        const string Query = "SELECT pid FROM pg_stat_activity WHERE backend_type <> 'autovacuum worker'";
        var pids = await Rows(Query, row => row.GetInt32(0), stopped).ConfigureAwait(false);
        return TimeSpan.FromTicks(pids.Sum(pid =>
        {
            using var process = Process.GetProcessById(pid);
            return process.TotalProcessorTime.Ticks;
        }));
    }

    public async ValueTask DisposeAsync()
    {
        _transfers.ForEach(batch => batch.Dispose());
        _connections.ForEach(connection => connection.Dispose());
        await _source.DisposeAsync().ConfigureAwait(false);
        await server.DisposeAsync().ConfigureAwait(false);
    }

    private async Task Prepare(int clients, Seq<string> accounts, CancellationToken stopped)
    {
        while (_connections.Count < clients)
        {
            _connections.Add(await _source.OpenConnectionAsync(stopped).ConfigureAwait(false));
        }

        const string Promises = "SELECT concat_ws(' ', current_setting('transaction_isolation'), current_setting('synchronous_commit'), "
            + "current_setting('fsync'))";
        if (await Rows(Promises, row => row.GetString(0), stopped).ConfigureAwait(false) is not ["serializable on on"])
        {
            throw new CommandFailed("This PostgreSQL is not serializable or does not sync its commits, so it cannot be compared.");
        }

        await using var create = new NpgsqlCommand(
            "CREATE TABLE accounts (name TEXT PRIMARY KEY, balance BIGINT NOT NULL); INSERT INTO accounts SELECT unnest(@names), 0",
            _connections[0]);
        create.Parameters.AddWithValue("names", accounts.ToArray());
        await create.ExecuteNonQueryAsync(stopped).ConfigureAwait(false);
        foreach (var connection in _connections)
        {
            _transfers.Add(new NpgsqlBatch(connection) { BatchCommands = { Add(), Add() } });
            await _transfers[^1].PrepareAsync(stopped).ConfigureAwait(false);
        }

        static NpgsqlBatchCommand Add() =>
            new(Update) { Parameters = { new NpgsqlParameter<int>(), new NpgsqlParameter<string> { TypedValue = "" } } };
    }

    private async Task<List<T>> Rows<T>(string query, Func<NpgsqlDataReader, T> read, CancellationToken stopped)
    {
        await using var command = new NpgsqlCommand(query, _connections[0]);
        await using var reader = await command.ExecuteReaderAsync(stopped).ConfigureAwait(false);
        var rows = new List<T>();
        while (await reader.ReadAsync(stopped).ConfigureAwait(false))
        {
            rows.Add(read(reader));
        }

        return rows;
    }
}
