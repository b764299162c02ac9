using ActorLab.Algorithms.Blocks;
using ActorLab.Core;

namespace ActorLab.Algorithms.Nakamoto;

/// <summary>The answers to commands that only read.</summary>
internal static class ChainReports
{
    private const int MaxListed = 20;

    public static Report For(ChainCommand command, MinerState state, Seq<string> accounts) => command switch
    {
        ChainCommand.ShowBalances => Balances(state, accounts),
        ChainCommand.ShowBlocks(var count) => Latest(state.Tree, count),
        ChainCommand.ShowForks => Forks.Table(state.Tree, block => block.Coinbase.Miner) with { Lines = [.. state.Reorganisations.SelectMany(Lines)] },
        ChainCommand.CheckHeader(var header) => new Report($"valid: {header.Hash.Hex}", $"about {Difficulty.WorkOf(header.Bits)} hashes of work"),
        _ => throw new ArgumentException($"{command} is not a query.", nameof(command)),
    };

    private static Report Balances(MinerState state, Seq<string> accounts) => new()
    {
        Columns = ["account", "confirmed", "with mempool", "coins"],
        Rows =
        [
            .. from account in accounts
               let coins = state.Mempool.Coins.Where(coin => coin.Owner == account).ToSeq()
               select Seq.Of(
                   account, $"{state.Chain.BalanceOf(account)}", $"{coins.Sum(coin => coin.Amount)}", Few(coins, coin => $"{coin.Name}={coin.Amount}")),
        ],
    };

    private static Report Latest(BlockTree<Block> tree, int count)
    {
        var nodes = tree.Ancestry(tree.Best.Last).Take(count).Reverse().ToSeq();
        var times = nodes.Where(node => node.Height > 0).Select(node => (double)node.Value.Header.Time).ToList();
        return new Report(times.Count < 2 ? [] : [FormattableString.Invariant($"one block every {(times[^1] - times[0]) / (times.Count - 1):0.0} s")])
        {
            Columns = ["height", "hash", "miner", "work", "confirmations", "payments"],
            Rows =
            [
                .. nodes.Select(node => Seq.Of(
                    $"{node.Height}", $"{node.Hash.Hex[..8]}..{node.Hash}", node.Value.Coinbase.Miner, $"{Difficulty.WorkOf(node.Value.Header.Bits)}",
                    $"{tree.Best.Count - node.Height}", Few(node.Value.Payments, payment => $"{payment}"))),
            ],
        };
    }

    private static IEnumerable<string> Lines(Reorganisation change) =>
        [$"{change}", .. Listed("back in the mempool", change.Returned), .. Listed("gone", change.Gone)];

    private static IEnumerable<string> Listed(string fate, Seq<Payment> payments) => payments.Take(MaxListed).Select(payment => $"  {fate}: {payment}")
        .Concat(payments.Count > MaxListed ? [$"  {fate}: {payments.Count - MaxListed} more"] : []);

    private static string Few<T>(Seq<T> items, Func<T, string> text) =>
        items.IsEmpty ? "-" : string.Join(", ", items.Take(2).Select(text)) + (items.Count > 2 ? $" and {items.Count - 2} more" : "");
}
