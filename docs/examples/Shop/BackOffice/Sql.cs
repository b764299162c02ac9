using Npgsql;

namespace Shop;

/// <summary>Statements with the values <c>$1</c>, <c>$2</c> and so on.</summary>
internal static class Sql
{
    /// <returns>How many rows it has changed.</returns>
    public static async Task<int> Execute(this NpgsqlConnection session, string sql, params object[] values)
    {
        await using var command = Command(session, sql, values);
        return await command.ExecuteNonQueryAsync();
    }

    /// <summary>For a query whose columns are all numbers.</summary>
    public static async Task<List<long[]>> Rows(this NpgsqlConnection session, string sql, params object[] values)
    {
        await using var command = Command(session, sql, values);
        await using var reader = await command.ExecuteReaderAsync();
        var rows = new List<long[]>();
        while (await reader.ReadAsync())
        {
            rows.Add([.. Enumerable.Range(0, reader.FieldCount).Select(reader.GetInt64)]);
        }

        return rows;
    }

    private static NpgsqlCommand Command(NpgsqlConnection session, string sql, object[] values)
    {
        var command = new NpgsqlCommand(sql, session);
        command.Parameters.AddRange(Array.ConvertAll(values, value => new NpgsqlParameter { Value = value }));
        return command;
    }
}
