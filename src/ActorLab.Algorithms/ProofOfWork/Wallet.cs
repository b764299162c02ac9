using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>Builds and signs payments. A node holds its own key and those of the users, so a user can pay on both sides of a cut.</summary>
public sealed class Wallet(KeyRing keys, Set<NodeId> nodes, NodeId self)
{
    private readonly Map<string, Signer> _signers = ChainRules.Users.Append(self.Name).ToMap(name => name, name => keys.SignerOf(new NodeId(name)));

    public Seq<string> Accounts { get; } = [.. ChainRules.Users, .. nodes.Select(node => node.Name)];

    public string? Refusal(ChainCommand.Pay pay, Set<Coin> coins)
    {
        var funds = Spendable(pay, coins).Sum(coin => coin.Amount);
        return Seq.Of(pay.From, pay.To).Except(Accounts).FirstOrDefault() is { } unknown
                ? $"There is no account '{unknown}': choose from {string.Join(", ", Accounts)}."
            : !_signers.ContainsKey(pay.From) ? $"Only {pay.From} has the key to its coins: add --node {pay.From}."
            : pay.Coin is not null && funds == 0 ? $"{pay.From} has no unspent coin {pay.Coin}, and a coin cannot be spent twice."
            : funds < pay.Amount ? $"{pay.From} cannot pay {pay.Amount} with only {funds}{(pay.Coin is null ? "" : " in that coin")}."
            : null;
    }

    /// <summary>For a request that was not refused.</summary>
    public Payment Sign(ChainCommand.Pay pay, Set<Coin> coins)
    {
        var (inputs, total) = (Set<Coin>.Empty, 0L);
        foreach (var coin in Spendable(pay, coins).OrderByDescending(coin => coin.Amount).TakeWhile(_ => total < pay.Amount))
        {
            (inputs, total) = (inputs.Add(coin), total + coin.Amount);
        }

        var payment = new Payment(pay.From, inputs, pay.To, pay.Amount, total - pay.Amount);
        return payment with { Signature = _signers[pay.From].Sign(payment) };
    }

    private static IEnumerable<Coin> Spendable(ChainCommand.Pay pay, Set<Coin> coins) =>
        coins.Where(coin => coin.Owner == pay.From && (pay.Coin is null || coin.Name == pay.Coin));
}
