using System.CommandLine;
using ActorLab.Algorithms.BenOr;
using ActorLab.Algorithms.Meetings;
using ActorLab.Algorithms.SharedCoin;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static System.FormattableString;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment shared-coin</c>: Ben-Or under the same schedulers, with local coins and with the shared one.</summary>
internal sealed class SharedCoinExperiment : IExperiment
{
    private readonly Option<int> _runs = Switches.Number("--runs", "Runs for each size, coin and scheduler", 200, 1, 100_000);
    private readonly Option<int> _largest = Switches.Number("--tolerate", "The largest t; there are 3t + 1 processes", 3, 1, 5);

    public string Name => "shared-coin";

    public string Question => "How many rounds does a shared coin save Ben-Or?";

    public IEnumerable<Option> Options => [_runs, _largest];

    public Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var runs = given.GetValue(_runs);
        var rows = (
            from isAdversary in Seq.Of(false, true)
            from t in Enumerable.Range(1, given.GetValue(_largest))
            select new Row(
                isAdversary ? "adversary" : "random", (3 * t) + 1, t,
                Measure(t, isShared: false, isAdversary, runs, stopped), Measure(t, isShared: true, isAdversary, runs, stopped))).ToList();
        output.Line($"Means until all have decided, from the inputs 0, 1, 0, 1 and so on; {Counted.Of(runs, "run")} for each figure.");
        output.Table(
            ["scheduler", .. Seq.Of("n", "t", "local rounds", "shared rounds", "local messages", "shared messages").Select(Column.Right)],
            rows.Select(IReadOnlyList<Cell> (row) =>
            [
                row.Scheduler, row.N, row.T, Invariant($"{row.Local.Rounds:0.0}"), Invariant($"{row.Shared.Rounds:0.0}"),
                (long)Math.Round(row.Local.Messages), (long)Math.Round(row.Shared.Messages),
            ]));
        output.Line("The adversary reads reports and proposals, but not the messages of the shared coin.", Tone.Dim);
        var last = rows[^1];
        var sentence = $"Against the adversary, {last.N} processes need "
            + Invariant($"{last.Local.Rounds:0.0} rounds with local coins, and {last.Shared.Rounds:0.0} with the shared coin.");
        return Task.FromResult(new Findings(new { runs, rows }, [new Panel("A shared coin", sentence, [PlotOf(rows)])]));
    }

    /// <summary>The means for 3t + 1 processes, over the seeds from 1 on.</summary>
    internal static ConsensusCost Measure(int t, bool isShared, bool isAdversary, int runs, CancellationToken stopped)
    {
        var nodes = NodeId.Range((3 * t) + 1);
        Seq<Address> processes = [.. nodes.Select(MeetingForm.MemberAt)];
        Seq<int> inputs = [.. Enumerable.Range(0, nodes.Count).Select(i => i % 2)];
        var role = isShared
            ? RoleBinding.Of(new SharedBenOr(new Coin(nodes, t), inputs))
            : RoleBinding.Of(new BenOrProcess(processes, t, [0, 1], inputs));
        var costs = new List<ConsensusCost>();
        for (var seed = 1; seed <= runs; seed++)
        {
            stopped.ThrowIfCancellationRequested();
            costs.Add(new WaveScheduler(role, processes, t, isAdversary, seed).Run());
        }

        return new ConsensusCost(costs.Average(cost => cost.Rounds), costs.Average(cost => cost.Messages));
    }

    private static Plot PlotOf(List<Row> rows) => new(
        new Axis("processes", 3, rows[^1].N + 1),
        Axis.Logarithmic("mean number of rounds", [.. rows.SelectMany(row => new[] { row.Local.Rounds, row.Shared.Rounds })]),
        [
            .. rows.GroupBy(row => row.Scheduler).SelectMany(same => new Series[]
            {
                new($"local coins, {same.Key}", Marker.Line, [.. same.Select(row => ((double)row.N, row.Local.Rounds))]),
                new($"shared coin, {same.Key}", Marker.Line, [.. same.Select(row => ((double)row.N, row.Shared.Rounds))]),
            }),
        ],
        []);

    internal sealed record Row(string Scheduler, int N, int T, ConsensusCost Local, ConsensusCost Shared);
}
