#:project Shop/Shop.csproj

// lab simulate --app docs/examples/shop-database.cs --store postgres --runs 20
using ActorLab.Agent;
using Akka.Actor;
using Shop;

public sealed class BackOfficeTest : ClusterApp
{
    public BackOfficeTest()
    {
        Nodes<Basket>(3).WithEnvironment("BACK_OFFICE", "true").WithEnvironment("ConnectionStrings__Shop", Postgres("shop"));
        SetUpDatabase(() => BackOffice.Migrate(Postgres("shop")));

        Counter("stock", keys: 1,
            add: (node, article, count) => node.Service<Stock>().Add(article, count),
            read: async (node, _) => (await node.Query<long>("shop", """select "Count" from "Articles" """)).Sum());

        Counter("points", keys: 2,
            add: (node, customer, amount) => node.Service<Points>().Grant(customer, amount),
            read: async (node, key) => (await node.Query<long>("shop", $"select amount from points where customer = '{key}'")).Sum());

        Operation("review", (node, review) => node.Service<Reviews>().Write(review));
        Finally("Every review is published", async (node, _) =>
            await node.Query<long>("shop", "select review from reviews except select review from published") is [var lost, ..]
                ? $"review {lost} never was."
                : null);

        Operation("ship", (node, parcel) => node.Service<Parcels>().Ship(parcel));
        Finally("The carrier hears of every parcel", async (node, _) =>
        {
            var stored = await node.Query<long>("shop", "select parcel from parcels");
            var heard = await node.Service<Baskets>().Items(Parcels.Carrier);
            return stored.Except(heard).Select(parcel => $"it never heard of parcel {parcel}.").FirstOrDefault();
        });

        Operation("order", (node, number) => node.Actor<Orders>().Ask<Orders.Placed>(new Orders.Place(number), node.Limit));
        ReadModelByTag("Sales has every order once", OrderTagger.Tag, (Orders.Placed placed) => placed.Number,
            applied: node => node.Query<long>("shop", "select number from sales"));
    }
}
