using Microsoft.Data.SqlClient;
using StackExchange.Redis;

// A host with one background service, and no log. The variable JOB says what it does.
var builder = WebApplication.CreateBuilder(args);
if (builder.Configuration["JOB"] == "sql")
{
    try
    {
        using var connection = new SqlConnection("Server=sql.example;User ID=a;Password=b;Connect Timeout=2");
        connection.Open();
    }
    catch (SqlException)
    {
        // The simulation has no such server.
    }
}

builder.Logging.ClearProviders();
builder.Services.AddHostedService<Sweeper>();
builder.Build().Run();

public sealed class Sweeper(IConfiguration settings) : BackgroundService
{
    protected override async Task ExecuteAsync(CancellationToken stoppingToken)
    {
        await Task.Delay(2_000, stoppingToken);
        switch (settings["JOB"])
        {
            case "throw":
                throw new InvalidOperationException("The broom is gone.");
            case "cancel":
                throw new TaskCanceledException("The request timed out.");
            case "stream":
                await Redis().StreamAddAsync("log", "swept", 1);
                break;
            case "script":
                var redis = Redis();
                var rooms = await redis.Multiplexer.GetSubscriber().SubscribeAsync(RedisChannel.Literal("rooms"));
                await redis.ScriptEvaluateAsync("redis.call('publish', 'rooms', 10/2 .. '-' .. math.random(1000000))");
                throw new InvalidOperationException($"Room {(await rooms.ReadAsync(stoppingToken)).Message} is locked.");
        }
    }

    private static IDatabase Redis() => ConnectionMultiplexer.Connect("cache.example:6380,ssl=true,password=any").GetDatabase();
}
