using Akka.Hosting;
using Shop;

var builder = WebApplication.CreateBuilder(args);
var mistake = builder.Configuration.GetValue<Mistake>("MISTAKE");
var clockError = builder.Configuration.GetValue<TimeSpan>("CLOCK_ERROR");
var fencesReads = builder.Configuration.GetValue<bool>("FENCED_READS");

builder.Services.AddAkka("shop", akka => akka.AddShop(builder.Configuration.GetConnectionString("Shop")!, mistake, fencesReads));
builder.Services.AddSingleton(services => new Baskets(services.GetRequiredService<IRequiredActor<Basket>>(), mistake));
builder.Services.AddSingleton(services => new Prices(services.GetRequiredService<Akka.Actor.ActorSystem>(), clockError, mistake));
builder.Services.AddSingleton(_ => new Payments(new HttpClient { Timeout = TimeSpan.FromSeconds(1) }, mistake));

var app = builder.Build();
app.MapPost("/baskets/{basket}/{item}", (Baskets baskets, string basket, long item) => baskets.Add(basket, item));
app.MapGet("/baskets/{basket}", (Baskets baskets, string basket) => baskets.Items(basket));
app.Run();
