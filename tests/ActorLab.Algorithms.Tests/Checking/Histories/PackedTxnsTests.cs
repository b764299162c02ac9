using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Tests.Isolation;

public sealed class PackedTxnsTests
{
    /// <summary>There are more steps than fit a page, more words than are remembered, and reads that contradict each other.</summary>
    [Fact]
    public void Every_transaction_comes_back_as_it_went_in()
    {
        var random = new Random(1);
        var operations = Enumerable.Range(0, 30_000).Select(Operation).ToList();
        var packed = new PackedTxns();

        foreach (var (txn, operation) in operations.Index().Chunk(10).SelectMany(open => open.OrderBy(_ => random.Next())))
        {
            packed.Set(txn, operation);
        }

        Assert.Equal(operations, Enumerable.Range(0, packed.Count).Select(txn => packed[txn]));
        Assert.Same(packed[7], packed[7]);

        HistoryOperation Operation(int txn)
        {
            var (steps, outcome) = (new Txn([.. Enumerable.Range(0, random.Next(7)).Select(_ => Step())]), (Outcome)random.Next(3));
            return new HistoryOperation(
                Address.Parse($"n{random.Next(5)}/client"), txn + 1, steps, 2 * txn, outcome == Outcome.Unknown ? null : (2 * txn) + 1,
                outcome, outcome == Outcome.Ok ? steps : null);
        }

        TxnStep Step() => random.Next(5) switch
        {
            0 => TxnStep.Append(Word(), Word()),
            1 => TxnStep.Write(Word(), Word()),
            2 => TxnStep.Read(Word(), random.Next(2) == 0 ? null : Word()),
            _ => TxnStep.ReadList(Word(), [.. Enumerable.Range(0, random.Next(9)).Select(i => random.Next(30) == 0 ? Word() : $"{i}")]),
        };

        string Word() => $"{random.Next(random.Next(2) == 0 ? 5 : 100_000)}";
    }
}
