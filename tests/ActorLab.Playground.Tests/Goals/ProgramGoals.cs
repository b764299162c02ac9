using static ActorLab.Agent.HopEvent;
using static ActorLab.Tests.Playground.Goals.GoalStatement;

namespace ActorLab.Tests.Playground.Goals;

/// <summary>The goals of the lessons that run small programs.</summary>
internal static class ProgramGoals
{
    public static Dictionary<string, GoalStatement[]> All => new()
    {
        ["retries"] =
        [
            OnAkka("Buy a book", seen => seen.Number("user", "books") > 0),
            OnAkka("A lost answer", seen => seen.Steps(Lost, "Paid").Any(), seen => seen.Number("server", "charges") > 0),
            OnAkka("Try again", seen => seen.Number("user", "books") > 0, seen => seen.Number("server", "charges") > 1),
            OnAkka("A key for each order", seen => seen.Count("server", Handled, "Pay") > 0 && seen.Number("server", "charges") == 1),
            OnAkka("A key for each try", seen => seen.Number("server", "charges") > 1 && seen.Number("user", "books") == 0),
            OnAkka("A list in memory", seen => seen.Field("warehouse", "shipped") == "[]" && seen.Field("shop", "toShip") == "[]"
                && !seen.IsUnderWay("Ship"), seen => seen.Number("shop", "paid") == 1),
            OnAkka("The outbox", seen => IsShipped(seen.Since(then => then.Steps(Lost, "Ship").Any()))
                && IsShipped(seen.Since(then => then.Count("shop", Restarted) > 0)?.Since(then => then.Steps(Sent, "Ship").Any()))),
        ],
        ["overload"] =
        [
            OnAkka("Three users", seen => seen.InMailbox("server", "Request") >= 12),
            OnAkka("A fast producer", seen => seen.InMailbox("worker", "Job") >= 10),
            OnAkka("Credits", seen => seen.Count("producer", Handled, "Job") >= 10,
                seen => seen.InMailbox("worker", "Job") <= 3 && seen.Number("producer", "refused") > 0),
            OnAkka("Lose an order", seen => seen.Steps(Lost, "Order").Any() && seen.Field("warehouse", "orders") == "[1, 2, 3]"),
        ],
        ["akka-patterns"] =
        [
            OnAkka("Too early", seen => seen.Count("cart", Unhandled, "Add") > 0),
            OnAkka("Put it aside", seen => seen.Count("cart", Handled, "Add") > 0 && seen.Number("cart", "books") == 1) with
            {
                Edits =
                [
                    ("Unhandled(add)", "_books++"), ("Unhandled(add)", "{ Stash.Stash(); }"), ("new Loaded(0)", "new Loaded(1)"),
                    ("Stash.UnstashAll();", ""), ("_books = loaded.Books;", "_books = 1;"),
                ],
            },
            OnAkka("Early again", seen => seen.Count("cart", Stashed, "Add") > 0 && seen.Number("cart", "books") > 0),
            OnAkka("Await", seen => seen.InMailbox("shop", "Sell") > 0),
            OnAkka("PipeTo", seen => seen.Since(then => then.Count("shop", Handled, "Quote") > then.Number("shop", "prices")
                && (then with { Start = then.Now.Before! }).Count("shop", Handled, "Sell") > 0) is not null),
            OnAkka("The last sender", seen => seen.Field("ann", "answer") == "wrong" || seen.Field("bob", "answer") == "wrong"),
            OnAkka("Pipe it to the customer", HaveTheirPrices) with
            {
                Edits =
                [
                    ("PipeTo(Self)", "PipeTo(_customer)"), ("PipeTo(Self)", "PipeTo(catalogue)"), ("_customer.Tell", "Sender.Tell"),
                    ("price.Item == item ? \"right\" : \"wrong\"", "\"right\""),
                ],
            },
            OnAkka("Two at once", HaveTheirPrices),
            OnAkka("In turn", seen => seen.Number("tally", "doubles") > 0),
            OnAkka("By key", seen => seen.Field("tally", "voters") == "[ann]") with
            {
                Edits =
                [
                    ("RoundRobinPool(3)", "RoundRobinPool(1)"), ("RoundRobinPool", "BroadcastPool"), ("RoundRobinPool", "RandomPool"),
                    ("_voted.Add(vote.Voter)", "!_voted.Add(vote.Voter)"),
                ],
            },
            OnAkka("Vote again", seen => seen.Steps(Handled, "Vote").Any() && seen.Number("tally", "votes") == 2),
        ],
    };

    private static bool IsShipped(AkkaSeen? seen) => seen?.Count("warehouse", Handled, "Ship") > 0;

    private static bool HaveTheirPrices(AkkaSeen seen) => PricesOf(seen, "ann") is ["tea"] && PricesOf(seen, "bob") is ["cake"];

    private static List<string> PricesOf(AkkaSeen seen, string customer) =>
        [.. seen.Steps(Handled, "Price").Where(step => step.Actor.Name == customer).Select(step => step.Hop!.Message.Fields.Single().Text)];
}
