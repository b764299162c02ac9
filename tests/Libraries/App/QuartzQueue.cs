using Npgsql;
using Quartz;

namespace Libraries;

public sealed class QuartzQueue(ISchedulerFactory schedulers) : IMailQueue
{
    public static void AddTo(IServiceCollection services, string database)
    {
        services.AddSingleton<IMailQueue, QuartzQueue>();
        services.AddQuartz(quartz =>
        {
            quartz.SchedulerId = "AUTO";
            quartz.SetProperty("quartz.scheduler.idleWaitTime", "2000");
            quartz.UsePersistentStore(store =>
            {
                store.UsePostgres(database);
                store.UseSystemTextJsonSerializer();
                store.UseClustering(cluster => cluster.CheckinInterval = TimeSpan.FromSeconds(3));
            });
        });
        services.AddQuartzHostedService();
    }

    public async Task<string> Order(long number)
    {
        var job = JobBuilder.Create<SendJob>().WithIdentity($"{number}").RequestRecovery().Build();
        var scheduler = await schedulers.GetScheduler();
        await scheduler.ScheduleJob(job, TriggerBuilder.Create().StartNow().Build());
        return job.Key.Name;
    }

    public sealed class SendJob(Mailer mailer) : IJob
    {
        public async Task Execute(IJobExecutionContext context)
        {
            try
            {
                await mailer.Send(long.Parse(context.JobDetail.Key.Name));
            }
            catch (NpgsqlException e)
            {
                throw new JobExecutionException(e, refireImmediately: true); // Quartz repeats no job that merely throws
            }
        }
    }
}
