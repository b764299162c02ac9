using System.Data.Common;

namespace ActorLab.Agent;

/// <summary>A database of the lab. Its driver is loaded by name, because it may be the program's own.</summary>
/// <param name="Connection">Its connection string.</param>
/// <param name="Shown">For people.</param>
/// <param name="Schema">In PostgreSQL; null for SQLite.</param>
public sealed record LabDatabase(string Connection, string Shown, string? Schema = null)
{
    public SqlSession Open()
    {
        var driver = Schema is null ? "Microsoft.Data.Sqlite.SqliteConnection, Microsoft.Data.Sqlite" : PostgresAddress.Driver;
        var connection = (DbConnection)Activator.CreateInstance(Type.GetType(driver, throwOnError: true)!, Connection)!;
        connection.Open();
        return new SqlSession(connection);
    }

    /// <summary>Runs statements that other nodes may be running at the same time.</summary>
    public void Define(string sql)
    {
        using var session = Open();
        session.Execute(Schema is null ? sql : $"begin; select pg_advisory_xact_lock(hashtext('{Schema}')); {sql}; commit");
    }
}

/// <summary>An open connection. A statement names its values <c>@p0</c>, <c>@p1</c> and so on.</summary>
public sealed class SqlSession(DbConnection connection) : IDisposable
{
    private DbTransaction? _transaction;

    public void Atomically(Action work)
    {
        using var transaction = _transaction = connection.BeginTransaction();
        try
        {
            work();
            transaction.Commit();
        }
        finally
        {
            _transaction = null;
        }
    }

    /// <returns>How many rows it changed.</returns>
    public int Execute(string sql, params object[] values)
    {
        using var command = Command(sql, values);
        return command.ExecuteNonQuery();
    }

    /// <returns>0 for null.</returns>
    public long Number(string sql, params object[] values) => Rows(row => row.IsDBNull(0) ? 0 : row.GetInt64(0), sql, values)[0];

    public List<T> Rows<T>(Func<DbDataReader, T> read, string sql, params object[] values)
    {
        using var command = Command(sql, values);
        using var reader = command.ExecuteReader();
        var rows = new List<T>();
        while (reader.Read())
        {
            rows.Add(read(reader));
        }

        return rows;
    }

    public void Dispose() => connection.Dispose();

    private DbCommand Command(string sql, object[] values)
    {
        var command = connection.CreateCommand();
        command.CommandText = sql;
        command.Transaction = _transaction;
        foreach (var (index, value) in values.Index())
        {
            var parameter = command.CreateParameter();
            parameter.ParameterName = $"@p{index}";
            parameter.Value = value;
            command.Parameters.Add(parameter);
        }

        return command;
    }
}
