using ActorLab.Checking;
using ActorLab.Console;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits;

/// <summary>The second table of <c>lab bench judge</c>: how long it takes to read a file of transactions and judge all levels.</summary>
internal static class IsolationBench
{
    public static void Run(int rounds, int transactions, IRenderer renderer, CancellationToken stopped)
    {
        renderer.Show(new Output.Line([$"{transactions:N0} transactions of 10 clients in a file of JSON lines; medians of {Counted.Of(rounds, "round")}"]));
        var rows = new List<Cell[]>();
        var path = Path.GetTempFileName();
        try
        {
            foreach (var (title, shape) in Cases(transactions))
            {
                renderer.Show(new Output.Progress(title));
                var runs = Enumerable.Range(1, rounds).Select(seed => Measure(title, shape, seed, path, stopped)).ToList();
                rows.Add([
                    Cell.Strong(title), Median(runs.Select(run => run.Reading)), Median(runs.Select(run => run.Result.Elapsed)),
                    string.Join(", ", runs.Select(run => run.Result.Strongest ?? "not decided").Distinct()),
                ]);
            }
        }
        finally
        {
            File.Delete(path);
        }

        renderer.Show(new Output.Table(["history", Column.Right("reading ms"), Column.Right("checking ms"), "strongest level"], rows));

        string Median(IEnumerable<TimeSpan> times) => $"{times.Order().ElementAt(rounds / 2).TotalMilliseconds:N0}";
    }

    private static (TimeSpan Reading, IsolationResult Result) Measure(string title, TxnShape shape, int seed, string path, CancellationToken stopped)
    {
        HistoryFile.Save(path, TxnGenerator.Of(seed, shape));
        var file = TxnFile.Load(path);
        var result = IsolationChecker.Check(file.Txns, new IsolationOptions { Cancellation = stopped });
        stopped.ThrowIfCancellationRequested();
        var forbidden = result.Anomalies.Where(anomaly => shape.Level.Implies(anomaly.RulesOut)).Select(anomaly => anomaly.Name).ToList();
        return result.Reason is not null || forbidden.SequenceEqual(shape.Anomalies)
            ? (file.Reading, result)
            : throw new CommandFailed($"{title}, seed {seed}: expected the anomalies {shape.Anomalies}, but found [{string.Join(", ", forbidden)}].");
    }

    private static IEnumerable<(string Title, TxnShape Shape)> Cases(int transactions)
    {
        foreach (var kind in (string[])["lists", "registers"])
        {
            var shape = new TxnShape { Transactions = transactions, UsesRegisters = kind == "registers", Unknown = 0.01 };
            yield return ($"{kind}, no anomaly", shape);
            yield return ($"{kind}, one write skew", shape with { Anomalies = ["G2-item"] });
            yield return ($"{kind}, stale reads", shape with { Level = IsolationLevel.Serializable });
            yield return ($"{kind}, stale snapshots", shape with { Level = IsolationLevel.SnapshotIsolation });
            yield return ($"{kind}, conflicts ignored", shape with { Level = IsolationLevel.ReadCommitted });
        }
    }
}
