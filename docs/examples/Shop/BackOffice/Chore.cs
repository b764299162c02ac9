using Npgsql;

namespace Shop;

/// <summary>Background work that one node does at a time: the one whose connection has the chore's advisory lock.</summary>
public abstract class Chore(NpgsqlDataSource database, ILogger log) : BackgroundService
{
    private static readonly TimeSpan Pause = TimeSpan.FromSeconds(1);

    protected NpgsqlDataSource Database => database;

    /// <summary>Called again and again, with the connection that has the lock.</summary>
    protected abstract Task Work(NpgsqlConnection session, CancellationToken stopping);

    protected override async Task ExecuteAsync(CancellationToken stopping)
    {
        while (true)
        {
            try
            {
                await WorkIfFirst(stopping);
            }
            catch (Exception e)
            {
                log.LogWarning("The chore has stopped: {Reason}", e.Message);
            }

            await Task.Delay(3 * Pause, stopping);
        }
    }

    private async Task WorkIfFirst(CancellationToken stopping)
    {
        await using var session = await database.OpenConnectionAsync(stopping);
        if (await session.Rows("select 1 where pg_try_advisory_lock(hashtext($1))", GetType().Name) is [])
        {
            return;
        }

        try
        {
            while (true)
            {
                await Work(session, stopping);
                await Task.Delay(Pause, stopping);
            }
        }
        finally
        {
            await session.Execute("select pg_advisory_unlock_all()"); // it would keep the lock in the pool
        }
    }
}
