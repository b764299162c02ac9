#:project Shop/Shop.csproj
// What must hold while nothing fails: lab test --app docs/examples/shop-calm.cs --faults none --rate 8
using ActorLab.Agent;
using Akka.Actor;
using Shop;

public sealed class CalmShopTest : ClusterApp
{
    public CalmShopTest()
    {
        Nodes<Basket>(2);
        Nodes<Basket>(1).WithEnvironment("CLOCK_ERROR", "00:00:02");

        Register("price", keys: 2,
            write: (node, key, cents) => node.Service<Prices>().Set(key, cents),
            read: (node, key) => node.Service<Prices>().Get(key));

        Operation("quote", async (node, order) => (await node.Actor<Quotes>().Ask<Quotes.Quote>(order, node.Limit)).Order);
        Finally("Everyone gets their own quote", (_, history) => Task.FromResult(
            history.FirstOrDefault(call => call is { Name: "quote", IsAcknowledged: true } && call.Reply?.GetInt64() != call.Number)
                is { } wrong
                ? $"the customer of order {wrong.Number} got the quote for order {wrong.Reply}."
                : null));

        // A burst to a basket that is awake, with no retries: it returns how many adds were never answered.
        Operation("burst", async (node, number) =>
        {
            var (baskets, basket) = (node.Actor<Basket>(), $"burst-{number}");
            await baskets.Ask(new Basket.Get(basket), TimeSpan.FromSeconds(1));
            var adds = Enumerable.Range(0, 8)
                .Select(item => baskets.Ask(new Basket.Add(basket, Guid.NewGuid(), item), node.Limit * 0.7))
                .ToList();
            await Task.WhenAll(adds.Cast<Task>()).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
            return adds.Count(add => !add.IsCompletedSuccessfully);
        });
        Finally("Most bursts are answered in full", (_, history) => Task.FromResult(
            history.Where(call => call is { Name: "burst", IsAcknowledged: true }).ToList() is var bursts
            && bursts.Count(call => call.Reply?.GetInt32() > 0) is var lossy && 2 * lossy > bursts.Count
                ? $"{lossy} of {bursts.Count} bursts lost adds, although nothing failed."
                : null));
    }
}
