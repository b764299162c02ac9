using Akka.Actor;
using Akka.Hosting;

namespace Shop;

/// <summary>How the web API reaches the baskets.</summary>
public sealed class Baskets(IRequiredActor<Basket> region, Mistake mistake)
{
    private const int Attempts = 4;

    private static readonly TimeSpan Patience = TimeSpan.FromMilliseconds(800);

    /// <summary>A message may be lost, so it is sent again. Its id lets the basket tell a repeat from a new request.</summary>
    public async Task Add(string basket, long item)
    {
        var add = new Basket.Add(basket, Guid.NewGuid(), item);
        if (mistake == Mistake.TellAsReliable)
        {
            region.ActorRef.Tell(add);
            return;
        }

        for (var attempt = 1; ; attempt++)
        {
            try
            {
                await region.ActorRef.Ask<Basket.Done>(add, Patience);
                return;
            }
            catch (AskTimeoutException) when (attempt < Attempts)
            {
                add = mistake == Mistake.RetryWithoutId ? add with { Request = Guid.NewGuid() } : add;
            }
        }
    }

    public async Task<long[]> Items(string basket) =>
        (await region.ActorRef.Ask<Basket.Items>(new Basket.Get(basket), Attempts * Patience)).All;
}
