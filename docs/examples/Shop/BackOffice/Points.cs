using Npgsql;

namespace Shop;

/// <summary>The customers' loyalty points, as a ledger.</summary>
public sealed class Points(NpgsqlDataSource database, Mistake mistake)
{
    public const string Tables = "create table points (request uuid primary key default gen_random_uuid(), customer text, amount int8);";

    private const int Attempts = 3;

    /// <summary>A statement whose connection broke may have been committed. The request's id makes it safe to send it again.</summary>
    public async Task Grant(string customer, long amount)
    {
        var request = Guid.NewGuid();
        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await using var session = await database.OpenConnectionAsync();
                await (mistake == Mistake.RetryAfterCommit
                    ? session.Execute("insert into points values (default, $1, $2)", customer, amount)
                    : session.Execute("insert into points values ($1, $2, $3) on conflict do nothing", request, customer, amount));
                return;
            }
            catch (NpgsqlException e) when (e.IsTransient && attempt < Attempts)
            {
                await Task.Delay(500 * attempt);
            }
        }
    }
}
