#:project Shop/Shop.csproj
// lab simulate --app docs/examples/shop-payments.cs --runs 20
using ActorLab.Agent;
using Shop;

public sealed class PaymentTest : ClusterApp
{
    private const string Provider = "payments.example";

    public PaymentTest()
    {
        Nodes<Basket>(3);
        Service(Provider, request => $"paid {request.Path}");
        Operation("checkout", (node, order) => node.Service<Payments>().Charge(order));
        Finally("Nobody is charged twice", (node, _) => Task.FromResult(
            node.Received(Provider).DistinctBy(request => request.Headers["idempotency-key"]).CountBy(request => request.Path)
                .Where(charges => charges.Value > 1)
                .Select(charges => $"{charges.Key} was charged {charges.Value} times.").FirstOrDefault()));
    }
}
