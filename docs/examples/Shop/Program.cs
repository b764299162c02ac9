using Akka.Hosting;
using Shop;

var builder = WebApplication.CreateBuilder(args);
var mistake = builder.Configuration.GetValue<Mistake>("MISTAKE");
var clockError = builder.Configuration.GetValue<TimeSpan>("CLOCK_ERROR");
var fencesReads = builder.Configuration.GetValue<bool>("FENCED_READS");
var hasBackOffice = builder.Configuration.GetValue<bool>("BACK_OFFICE");
var database = builder.Configuration.GetConnectionString("Shop")!;

builder.Services.AddAkka("shop", akka =>
{
    akka.AddShop(database, mistake, fencesReads);
    if (hasBackOffice)
    {
        akka.TagOrders();
    }
});
builder.Services.AddSingleton(services => new Baskets(services.GetRequiredService<IRequiredActor<Basket>>(), mistake));
builder.Services.AddSingleton(services => new Prices(services.GetRequiredService<Akka.Actor.ActorSystem>(), clockError, mistake));
builder.Services.AddSingleton(_ => new Payments(new HttpClient { Timeout = TimeSpan.FromSeconds(1) }, mistake));
if (hasBackOffice)
{
    builder.Services.AddBackOffice(database, mistake);
}

var app = builder.Build();
app.MapPost("/baskets/{basket}/{item}", (Baskets baskets, string basket, long item) => baskets.Add(basket, item));
app.MapGet("/baskets/{basket}", (Baskets baskets, string basket) => baskets.Items(basket));
app.Run();
