using Npgsql;

namespace Shop;

/// <summary>Customers write reviews, and a reader follows their table and publishes each.</summary>
public sealed class Reviews(NpgsqlDataSource database, Mistake mistake, ILogger<Reviews> log) : Chore(database, log)
{
    public const string Tables = """
        create table reviews (id bigserial primary key, review int8, tx int8 default txid_current());
        create table published (id int8 primary key, review int8, tx int8);
        """;

    /// <summary>A row gets its id when it is inserted, and is seen when it is committed. So a lower id can appear later.</summary>
    private const string ById = "id > (select coalesce(max(id), 0) from published)";

    /// <summary>All transactions below a snapshot's xmin have ended, so no row of theirs can appear later.</summary>
    private const string ByTransaction =
        "tx > (select coalesce(max(tx), 0) from published) and tx < txid_snapshot_xmin(txid_current_snapshot())";

    public async Task<long> Write(long review)
    {
        await using var session = await Database.OpenConnectionAsync();
        await using var transaction = await session.BeginTransactionAsync();
        var rows = await session.Rows("insert into reviews (review) values ($1) returning id", review);
        await transaction.CommitAsync();
        return rows[0][0];
    }

    protected override Task Work(NpgsqlConnection session, CancellationToken stopping) =>
        session.Execute($"insert into published select * from reviews where {(mistake == Mistake.IdAfterLast ? ById : ByTransaction)}");
}
