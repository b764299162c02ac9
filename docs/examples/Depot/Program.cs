using Depot;
using StackExchange.Redis;

var builder = WebApplication.CreateBuilder(args);
var settings = builder.Configuration;
builder.Logging.SetMinimumLevel(LogLevel.Warning);
builder.Services.AddSingleton(typeof(Mistake), settings.GetValue<Mistake>("MISTAKE"));
builder.Services.AddSingleton<Shelf>().AddSingleton<Office>();
if (settings["REDIS"] is { } redis)
{
    builder.Services.AddSingleton(ConnectionMultiplexer.Connect($"{redis},abortConnect=false").GetDatabase());
    builder.Services.AddMemoryCache().AddSingleton<Prices>().AddSingleton<Stock>();
}

if (settings.GetValue<bool>("BOARD"))
{
    builder.Services.AddSingleton<Board>().AddHostedService(services => services.GetRequiredService<Board>());
}

if (settings["OFFICE"] is { } address)
{
    // This handler repeats a request whose connection breaks, even a POST.
    builder.Services.AddHttpClient<Deliveries>(http => http.BaseAddress = new Uri(address)).AddStandardResilienceHandler();
}

var app = builder.Build();
var office = app.Services.GetRequiredService<Office>();
app.MapPost("/deliveries/{item}", office.Book);
app.MapGet("/deliveries/{item}", office.Total);
app.Run();
