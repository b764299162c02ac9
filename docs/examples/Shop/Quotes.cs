using Akka.Actor;

namespace Shop;

/// <summary>Asks a slow carrier what shipping an order costs, for several customers at once.</summary>
public sealed class Quotes : ReceiveActor
{
    public Quotes(Mistake mistake) => Receive<long>(order =>
    {
        var (context, quote) = (Context, AskCarrier(order));
        if (mistake == Mistake.SenderInCallback)
        {
            // By the time that this runs, the sender is whoever wrote last.
#pragma warning disable AK1005 // Akka's analyzer finds this mistake too
            quote.ContinueWith(done => context.Sender.Tell(done.Result), TaskScheduler.Default);
#pragma warning restore AK1005
        }
        else
        {
            quote.PipeTo(Sender);
        }
    });

    private static async Task<Quote> AskCarrier(long order)
    {
        await Task.Delay(200).ConfigureAwait(false);
        return new Quote(order, Cents: 495);
    }

    public sealed record Quote(long Order, int Cents);
}
