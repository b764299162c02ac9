using System.Data.Common;
using System.Runtime.CompilerServices;
using Akka.Actor;
using Akka.Persistence.Sql.Config;
using LinqToDB;
using LinqToDB.Interceptors;
using Microsoft.Data.Sqlite;
using SQLitePCL;

namespace ActorLab.Cluster;

/// <summary>Gives every connection to a node's file its pragmas, whether the lab opens it or Akka.Persistence.Sql.</summary>
internal sealed class SqliteAccess(string connectionString, string pragmas) : ConnectionInterceptor
{
    // Most connections come from a pool and have their pragmas already: nobody else sets others.
    private readonly ConditionalWeakTable<sqlite3, object> _prepared = [];

    /// <summary>That of a system which was set up with <see cref="SqliteStore.Setup"/>.</summary>
    public static SqliteAccess Of(ActorSystem system) =>
        system.Settings.Setup.Get<MultiDataOptionsSetup>() is { HasValue: true } setup
        && setup.Value.TryGetDataOptionsFor(SqliteStore.JournalPlugin, out var options) && options is not null
            ? Of(options)
            : throw new InvalidOperationException($"Nobody said which file {SqliteStore.JournalPlugin} opens.");

    public static SqliteAccess Of(DataOptions options) => options.DataContextOptions.Interceptors!.OfType<SqliteAccess>().Single();

    public static SqliteCommand Command(SqliteConnection database, string sql, params ReadOnlySpan<SqliteParameter> parameters)
    {
        var command = new SqliteCommand(sql, database) { CommandTimeout = (int)SqliteStore.BusyTimeout.TotalSeconds };
        foreach (var parameter in parameters)
        {
            command.Parameters.Add(parameter);
        }

        return command;
    }

    public SqliteConnection Open()
    {
        var connection = new SqliteConnection(connectionString);
        try
        {
            connection.Open();
            Prepare(connection);
            return connection;
        }
        catch
        {
            connection.Dispose();
            throw;
        }
    }

    /// <summary>Runs one statement on a connection and a thread of the pools, so that no actor waits for it.</summary>
    public Task<T> Run<T>(string sql, SqliteParameter[] parameters, Func<SqliteCommand, T> run) => Task.Run(() =>
    {
        using var database = Open();
        using var command = Command(database, sql, parameters);
        return run(command);
    });

    public override void ConnectionOpened(ConnectionEventData eventData, DbConnection connection) => Prepare((SqliteConnection)connection);

    public override Task ConnectionOpenedAsync(ConnectionEventData eventData, DbConnection connection, CancellationToken cancellationToken)
    {
        Prepare((SqliteConnection)connection);
        return Task.CompletedTask;
    }

    private void Prepare(SqliteConnection connection)
    {
        var handle = connection.Handle!;
        if (!_prepared.TryGetValue(handle, out _))
        {
            using var command = Command(connection, pragmas);
            command.ExecuteNonQuery();
            _prepared.AddOrUpdate(handle, handle);
        }
    }
}
