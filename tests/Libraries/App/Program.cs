using Libraries;
using Npgsql;

var builder = WebApplication.CreateBuilder(args);
builder.Logging.SetMinimumLevel(LogLevel.Warning);
var database = builder.Configuration.GetConnectionString("Mail") ?? "";
builder.Services.AddSingleton(_ => NpgsqlDataSource.Create(database)).AddSingleton<Mailer>();
switch (builder.Configuration["LIBRARY"])
{
    case "Hangfire":
        HangfireQueue.AddTo(builder.Services, database);
        break;
    case "Quartz":
        QuartzQueue.AddTo(builder.Services, database);
        break;
    case "Redis":
        builder.Services.AddSingleton(new Hits(builder.Configuration.GetConnectionString("Hits")!));
        break;
    default:
        Tally.AddSilo(builder);
        break;
}

var app = builder.Build();
app.MapGet("/usage", (HttpContext request) =>
    $"{GC.GetTotalMemory(false)} {Environment.WorkingSet} {Environment.CpuUsage.TotalTime} {request.TraceIdentifier}");
app.Run();
