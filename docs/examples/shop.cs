#:project Shop/Shop.csproj
// lab test --app docs/examples/shop.cs
using ActorLab.Agent;
using Akka.Actor;
using Shop;

public sealed class ShopTest : ClusterApp
{
    public ShopTest()
    {
        Nodes<Basket>(3);

        // Through the application's own HTTP.
        Set("basket",
            add: async (node, key, item) => (await node.Http.PostAsync($"baskets/{key}/{item}", null)).EnsureSuccessStatusCode(),
            read: async (node, key) => await node.Http.GetFromJsonAsync<long[]>($"baskets/{key}") ?? []);

        // Through a service.
        Counter("total",
            add: (node, key, amount) => node.Service<Baskets>().Add(key, amount),
            read: async (node, key) => (await node.Service<Baskets>().Items(key)).Sum());

        // Through an actor of the registry.
        Set("orders", keys: 1,
            add: (node, _, number) => node.Actor<Orders>().Ask<Orders.Placed>(new Orders.Place(number), node.Limit),
            read: async (node, _) => (await node.Actor<Orders>().Ask<Orders.Book>(new Orders.Get(), node.Limit)).Numbers);
    }
}
