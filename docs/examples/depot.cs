#:project Depot/Depot.csproj
// lab simulate --app docs/examples/depot.cs#StockTest --runs 20
using ActorLab.Agent;
using Depot;

public sealed class PriceTest : ClusterApp
{
    public PriceTest()
    {
        Nodes<Prices>(2).WithEnvironment("REDIS", Redis(keepsAllWrites: true));
        Register("price", keys: 2,
            write: (node, item, price) => node.Service<Prices>().Change(item, price),
            read: (node, item) => node.Service<Prices>().Of(item));
    }
}

public sealed class StockTest : ClusterApp
{
    public StockTest()
    {
        Nodes<Stock>(2).WithEnvironment("REDIS", Redis(keepsAllWrites: true));
        Counter("stock", keys: 1,
            add: (node, item, amount) => node.Service<Stock>().Add(item, amount),
            read: (node, item) => node.Service<Stock>().Count(item));
    }
}

public sealed class DeliveryTest : ClusterApp
{
    public DeliveryTest()
    {
        Nodes<Office>(1).WithoutClients();
        Nodes<Deliveries>(1).WithEnvironment("OFFICE", "http://n1:8080");
        Counter("crates", keys: 2,
            add: (node, item, amount) => node.Service<Deliveries>().Report(item, amount),
            read: (node, item) => node.Service<Deliveries>().Total(item));
    }
}

public sealed class ShelfTest : ClusterApp
{
    public ShelfTest()
    {
        Nodes<Shelf>(1);
        Set("labels", keys: 2,
            add: (node, list, label) => Task.Run(() => node.Service<Shelf>().Change<long>(list, labels => [.. labels, label])),
            read: (node, list) => Task.FromResult(node.Service<Shelf>().Read<long>(list)));
    }
}

public sealed class BoardTest : ClusterApp
{
    public BoardTest()
    {
        Nodes<Board>(2).WithEnvironment("REDIS", Redis(keepsAllWrites: true)).WithEnvironment("BOARD", "true");
        Operation("announce", (node, parcel) => node.Service<Board>().Announce(parcel));
        Finally("Every parcel is on every board", (node, operations) => Task.FromResult(
            operations.Where(one => one.IsAcknowledged && !node.Service<Board>().Shown.Contains(one.Number))
                .Select(one => $"Parcel {one.Number} is missing.").FirstOrDefault()));
    }
}
