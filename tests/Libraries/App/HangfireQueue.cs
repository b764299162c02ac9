using Hangfire;
using Hangfire.PostgreSql;

namespace Libraries;

public sealed class HangfireQueue(IBackgroundJobClient jobs, Mailer mailer) : IMailQueue
{
    public static void AddTo(IServiceCollection services, string database)
    {
        var storage = new PostgreSqlStorageOptions { QueuePollInterval = TimeSpan.FromSeconds(2) };
        services.AddSingleton<IMailQueue, HangfireQueue>();
        services.AddHangfire(hangfire => hangfire.UsePostgreSqlStorage(options => options.UseNpgsqlConnection(database), storage));
        services.AddHangfireServer(server =>
        {
            server.WorkerCount = 2;
            server.SchedulePollingInterval = TimeSpan.FromSeconds(1);
        });
    }

    public Task<string> Order(long number) => Task.Run(() => jobs.Enqueue<HangfireQueue>(queue => queue.Send(number, null!)));

    /// <summary>The first try fails, so that Hangfire stores a stack trace.</summary>
    [AutomaticRetry(DelaysInSeconds = [1])]
    public Task Send(long number, Hangfire.Server.PerformContext job) =>
        job.GetJobParameter<int>("RetryCount") == 0 ? throw new IOException("The mail server is busy.") : mailer.Send(number);
}
