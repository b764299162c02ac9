using Akka.Hosting;
using Microsoft.EntityFrameworkCore;
using Npgsql;

namespace Shop;

/// <summary>The part of the shop that has tables of its own, beside the journal. The setting BACK_OFFICE switches it on.</summary>
public static class BackOffice
{
    private const string Tags = """
        akka.persistence.journal.sql.event-adapters.orders = "Shop.OrderTagger, Shop"
        akka.persistence.journal.sql.event-adapter-bindings."Shop.Orders+Placed, Shop" = orders
        """;

    public static async Task Migrate(string connection)
    {
        await using var database = NpgsqlDataSource.Create(connection);
        await using var session = await database.OpenConnectionAsync();
        await session.Execute(string.Join('\n', Stock.Tables, Points.Tables, Reviews.Tables, Sales.Tables, Parcels.Tables));
    }

    public static void AddBackOffice(this IServiceCollection services, string connection, Mistake mistake)
    {
        services.AddSingleton(_ => NpgsqlDataSource.Create(connection));
        services.AddDbContextFactory<StockContext>(options => options.UseNpgsql(connection));
        services.AddSingleton(typeof(Mistake), mistake);
        services.AddSingleton<Stock>().AddSingleton<Points>().AddSingleton<Reviews>().AddSingleton<Parcels>();
        services.AddHostedService(all => all.GetRequiredService<Reviews>());
        services.AddHostedService(all => all.GetRequiredService<Parcels>());
        services.AddHostedService<Sales>();
    }

    public static void TagOrders(this AkkaConfigurationBuilder akka) => akka.AddHocon(Tags, HoconAddMode.Prepend);
}
