using Npgsql;

namespace Libraries;

/// <summary>Has a mail sent later, by any node.</summary>
public interface IMailQueue
{
    Task<string> Order(long number);
}

/// <summary>The job that both queues run.</summary>
public sealed class Mailer(NpgsqlDataSource database)
{
    public async Task Send(long number)
    {
        await Task.Delay(500);
        await using var insert = database.CreateCommand($"insert into sent values ({number}) on conflict do nothing");
        await insert.ExecuteNonQueryAsync();
    }
}
