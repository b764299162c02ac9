using System.CommandLine;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static System.FormattableString;

namespace ActorLab.Exhibits.Experiment;

/// <summary><c>lab experiment selfish-mining</c>: a pool's share of an honest node's chain, on both sides of the threshold.</summary>
internal sealed class SelfishMiningExperiment : IExperiment
{
    private const int BlocksPerRace = 500;
    private const int MinRaces = 10;

    /// <summary>Student's t for 99 % at <see cref="MinRaces"/> races, which errs on the safe side for more.</summary>
    private const double StandardErrors = 3.25;

    private readonly Option<int[]> _shares = Switches.Numbers("--shares", "The pool's percentages of the hash power", [10, 20, 30, 40], 99);
    private readonly Option<int> _gamma = Switches.Number("--gamma", "The percentage of the honest power that follows the pool in a tie", 50, 0, 100);
    private readonly Option<int> _races = Switches.Number("--races", $"Races of {BlocksPerRace} blocks for each share", 100, MinRaces, 100_000);
    private readonly Option<int> _seed = RaceTrack.SeedSwitch();
    private readonly Option<bool> _onCluster = RaceTrack.ClusterSwitch();

    public string Name => "selfish-mining";

    public string Question => "When does it pay to keep blocks secret?";

    public IEnumerable<Option> Options => [_shares, _gamma, _races, _seed, _onCluster];

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (gamma, races, rows) = (given.GetValue(_gamma), given.GetValue(_races), new List<Row>());
        await using var track = await RaceTrack.Open(start, given.GetValue(_onCluster), given.GetValue(_seed), stopped)
            .ConfigureAwait(false);
        foreach (var share in given.GetRequiredValue(_shares).ToSet())
        {
            var attack = new SelfishMine(share, gamma, BlocksPerRace);
            rows.Add(RowOf(attack, await track.Run(attack, races, output, stopped).ConfigureAwait(false)));
        }

        output.Line("The pool's share of the chain", Tone.Strong);
        output.Line($"{races} races of {BlocksPerRace} blocks for each share, {track.Where}. Each margin has an error probability of about 1 %.");
        output.Table(
            [.. Seq.Of("power %", "measured %", "margin", "formula %").Select(Column.Right), "selfishness"],
            rows.Select(row => new[] { row.Share, Fixed(row.Measured), Fixed(row.Margin), Fixed(row.Formula), row.Verdict }));
        var threshold = 100 * Odds.SelfishThreshold(gamma / 100.0);
        var sentence = Invariant($"With g = {gamma} %, selfish mining should pay above (1 - g) / (3 - 2g) = {threshold:0.0} % of the power.");
        return new Findings(new { gamma, races, threshold, rows }, [new Panel("The threshold", sentence, [PlotOf(rows, gamma, threshold)])]);
    }

    /// <summary>Blocks of one race depend on each other, so the error comes from the spread between races.</summary>
    internal static Row RowOf(SelfishMine attack, RaceResult[] races)
    {
        var height = races.Average(race => race.Height);
        var revenue = races.Average(race => race.Won) / height;
        var variance = races.Sum(race => Math.Pow(race.Won - (revenue * race.Height), 2)) / (races.Length - 1);
        var margin = StandardErrors * Math.Sqrt(variance / races.Length) / height;
        return new Row(attack.Share, 100 * revenue, 100 * margin, 100 * Odds.SelfishRevenue(attack.Share / 100.0, attack.Gamma / 100.0));
    }

    private static Cell Fixed(double number) => Invariant($"{number:0.00}");

    private static Plot PlotOf(List<Row> rows, int gamma, double threshold)
    {
        var max = rows[^1].Share <= 50 ? 50 : 100;
        return new Plot(
            new Axis("share of the power, %", 0, max), new Axis("share of the chain, %", 0, 100),
            [
                new("formula", Marker.Line, [.. Enumerable.Range(0, max + 1).Select(q => ((double)q, 100 * Odds.SelfishRevenue(q / 100.0, gamma / 100.0)))]),
                new("honest", Marker.Line, [(0, 0), (max, max)]),
                new("measured", Marker.Ring, [.. rows.Select(row => ((double)row.Share, row.Measured))]),
            ],
            [new Band(threshold, max, "pays")]);
    }

    /// <summary>All in percent.</summary>
    internal sealed record Row(int Share, double Measured, double Margin, double Formula)
    {
        public string Verdict => Measured - Margin > Share ? "pays" : Measured + Margin < Share ? "loses" : "too close to call";
    }
}
