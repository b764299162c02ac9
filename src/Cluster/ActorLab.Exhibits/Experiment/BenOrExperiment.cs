using System.CommandLine;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static System.FormattableString;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment ben-or</c>.</summary>
internal sealed class BenOrExperiment : IExperiment
{
    private readonly Option<int> _runs = Switches.Number("--runs", "Runs for each size and scheduler", 10_000, 1, 1_000_000);
    private readonly Option<int> _seed = Switches.Number("--seed", "The seed of the first run", 1, 0, int.MaxValue);

    public string Name => "ben-or";

    public string Question => "How many rounds does consensus by coin toss take?";

    public IEnumerable<Option> Options => [_runs, _seed];

    public Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (runs, seed) = (given.GetValue(_runs), given.GetValue(_seed));
        var sizes = Enumerable.Range(2, 8).Select(n => Measure(n, seed, runs, stopped)).ToList();
        output.Line($"Rounds until all have decided, from the inputs 0, 1, 0, 1 and so on; {Counted.Of(runs, "run")} for each figure.");
        output.Table(
            [.. Seq.Of("n", "t", "random mean", "random max", "adversary mean", "adversary max", "1 + 2^(n-1)").Select(Column.Right)],
            sizes.Select(IReadOnlyList<Cell> (size) => [size.N, size.T, .. CellsOf(size.Random), .. CellsOf(size.Adversary), size.WorstCase]));
        output.Line("The last column is the expected worst case: nothing is decided until all n coins fall alike.", Tone.Dim);
        var plot = new Plot(
            new Axis("processes", 2, 10),
            Axis.Logarithmic("mean number of rounds", [.. sizes.SelectMany(size => new[] { size.Random.Mean, size.Adversary.Mean, size.WorstCase })]),
            [
                new Series("random", Marker.Line, [.. sizes.Select(size => ((double)size.N, size.Random.Mean))]),
                new Series("adversary", Marker.Line, [.. sizes.Select(size => ((double)size.N, size.Adversary.Mean))]),
                new Series("worst case", Marker.Ring, [.. sizes.Select(size => ((double)size.N, (double)size.WorstCase))]),
            ],
            []);
        var sentence = Invariant($"Nine processes need {sizes[^1].Random.Mean:0.0} rounds on average, and {sizes[^1].Adversary.Mean:0.0} against an adversary.");
        return Task.FromResult(new Findings(new { runs, seed, sizes }, [new Panel("Ben-Or", sentence, [plot])]));
    }

    internal static Size Measure(int n, long seed, int runs, CancellationToken stopped)
    {
        var random = new BenOrScheduler(n, isAdversary: false);
        return new Size(n, random.T, Under(random), Under(new BenOrScheduler(n, isAdversary: true)), 1 + (1 << (n - 1)));

        Rounds Under(BenOrScheduler scheduler)
        {
            var rounds = new int[runs];
            for (var i = 0; i < runs; i++)
            {
                stopped.ThrowIfCancellationRequested();
                rounds[i] = scheduler.Rounds(seed + i);
            }

            return new Rounds(rounds.Average(), rounds.Max());
        }
    }

    private static Cell[] CellsOf(Rounds rounds) => [Cell.Strong(Invariant($"{rounds.Mean:0.0}")), rounds.Max];

    internal sealed record Rounds(double Mean, int Max);

    internal sealed record Size(int N, int T, Rounds Random, Rounds Adversary, int WorstCase);
}
