using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Tests.Isolation;

/// <summary>Longer histories whose verdict is known by construction.</summary>
public sealed class GeneratedTests
{
    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_planted_anomaly_is_found_by_name_and_nobody_else_is_blamed(bool registers) => Assert.All(PlantedAnomalies.NamesFor(registers), name =>
    {
        var history = TxnGenerator.Of(1, new TxnShape { Transactions = 300, UsesRegisters = registers, Unknown = 0.05, Anomalies = [name] });
        var anomalies = IsolationChecker.Check(history).Anomalies;
        Assert.Equal(name, anomalies[0].Name);
        Assert.All(anomalies.SelectMany(one => one.Transactions), txn => Assert.StartsWith(name, $"{history.Operations[txn].Client}", StringComparison.Ordinal));
    });

    [Theory]
    [InlineData(false)]
    [InlineData(true)]
    public void A_database_gets_exactly_the_level_that_it_implements(bool registers) => Assert.All(
        IsolationLevel.All.Skip(1).Where(level => level.Order != TxnOrder.Session), level =>
        {
            var result = IsolationChecker.Check(TxnGenerator.Of(1, new TxnShape { Transactions = 3000, UsesRegisters = registers, Level = level, Unknown = 0.02 }));
            Assert.Equal(IsolationLevel.All.Where(level.Implies), IsolationLevel.All.Where(other => result.Holds[other] == true));
        });

    [Fact]
    public void Unread_appends_and_stale_readers_do_not_make_the_graph_quadratic()
    {
        var history = Concurrent(Enumerable.Range(0, 4000).Select(i => new Txn([i % 2 == 0 ? TxnStep.Read("x") : TxnStep.Append("x", $"{i}")])));
        Assert.Equal(4000, new Evidence(TxnHistory.Of(history), new IsolationOptions()).Edges.Count);
        Assert.Equal("strict-serializable", IsolationChecker.Check(history).Strongest);
    }

    [Fact]
    public void A_cycle_of_any_length_is_found_and_the_shortest_is_reported()
    {
        Assert.Equal(20_000, IsolationChecker.Check(Concurrent(Ring(20_000))).Anomalies.Single().Cycles[0].Count);
        Assert.Equal(6, IsolationChecker.Check(Concurrent([.. Ring(9), .. Ring(6), .. Ring(7)])).Anomalies.Single().Cycles[0].Count);

        static IEnumerable<Txn> Ring(int length) =>
            Enumerable.Range(0, length).Select(i => new Txn([TxnStep.Read($"{length}.{i}"), TxnStep.Append($"{length}.{(i + 1) % length}", "1")]));
    }

    [Fact]
    public void A_search_that_is_cut_short_gives_no_verdict()
    {
        var file = new FileHistory(TxnGenerator.Of(1, new TxnShape { UsesRegisters = true }), []);
        Assert.All([new IsolationOptions { TimeLimit = TimeSpan.Zero }, new IsolationOptions { Cancellation = new CancellationToken(true) }], options =>
        {
            var report = IsolationCommand.Judge("h", file, options);
            Assert.Equal((3, "strongest level: not decided"), (report.Exit, report.Headline));
            Assert.StartsWith("The search for a version order", report.Result.Reason, StringComparison.Ordinal);
            Assert.Equal(0, (report with { Level = AskedLevel.Named("read-committed") }).Exit);
        });
    }

    private static History Concurrent(IEnumerable<Txn> transactions) =>
        new([.. transactions.Select((txn, i) => new HistoryOperation(Address.Parse("n1/client"), i, txn, 0, 1, Outcome.Ok, txn))]);
}
