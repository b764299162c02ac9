using System.CommandLine;
using ActorLab.Algorithms.Nakamoto;
using ActorLab.Controller;
using ActorLab.Core;
using ActorLab.Workbench;
using static System.FormattableString;

namespace ActorLab.Exhibits.Experiment;

/// <summary>
/// <c>lab experiment double-spend</c>. The attacker holds out for the most confirmations. Nothing that honest miners do depends on her before she
/// publishes, so each race also tells which shorter waits she would have beaten.
/// </summary>
internal sealed class DoubleSpendExperiment : IExperiment
{
    private const double Error = 0.01;
    private const double Risk = 0.001;

    private readonly Option<int> _share = Switches.Number("--share", "The attacker's percentage of the hash power", 30, 1, 99);
    private readonly Option<int> _confirmations = Switches.Number("--confirmations", "The longest wait of the seller", 10, 1, 100);
    private readonly Option<int> _races = Switches.Number("--races", "How many races; 30000 bound the error by one percentage point", 2000, 1, 1_000_000);
    private readonly Option<int> _seed = RaceTrack.SeedSwitch();
    private readonly Option<bool> _onCluster = RaceTrack.ClusterSwitch();

    public string Name => "double-spend";

    public string Question => "How many confirmations make a payment safe?";

    public IEnumerable<Option> Options => [_share, _confirmations, _races, _seed, _onCluster];

    /// <summary>The Dvoretzky-Kiefer-Wolfowitz bound: it holds for all waits at once, except with probability <see cref="Error"/>.</summary>
    public static double MarginOf(int races) => Math.Min(1, Math.Sqrt(Math.Log(2 / Error) / (2 * races)) + DoubleSpend.Hopeless);

    public async Task<Findings> Run(ParseResult given, ExperimentOutput output, StartLab start, CancellationToken stopped)
    {
        var (attack, races) = (new DoubleSpend(given.GetValue(_share), given.GetValue(_confirmations)), given.GetValue(_races));
        await using var track = await RaceTrack.Open(start, given.GetValue(_onCluster), given.GetValue(_seed), stopped)
            .ConfigureAwait(false);
        var results = await track.Run(attack, races, output, stopped).ConfigureAwait(false);
        var (q, margin) = (attack.Share / 100.0, MarginOf(races));
        var rows = Enumerable.Range(0, attack.Confirmations + 1).Select(z => new Row(
            z, (double)results.Count(race => z == attack.Confirmations ? race.IsReversed : race.Outrun >= z) / races, Odds.Exact(q, z), Odds.Poisson(q, z))).ToList();

        output.Line("The attacker's odds", Tone.Strong);
        output.Line($"{Counted.Of(races, "race")} with {attack.Share} % of the power, {track.Where}.");
        output.Table(
            [.. Seq.Of("confirmations", "measured %", "exact %", "Nakamoto %").Select(Column.Right)],
            rows.Select(row => new[] { row.Confirmations, Percent(row.Measured), Percent(row.Exact), Percent(row.Nakamoto) }));
        output.Line("Nakamoto assumes that the honest blocks take exactly their average time. When they take longer, the attacker gains.");
        var unfinished = results.Count(race => !race.IsReversed && race.Mined == attack.MaxBlocks);
        if (q >= 0.5 || unfinished > 0)
        {
            ShowPatience(output, attack, results, unfinished);
        }

        ShowEnough(output);
        var gap = rows.Max(row => Math.Abs(row.Measured - row.Exact));
        var allowed = margin + ((double)unfinished / races);
        var sentence = Invariant($"It {(gap <= allowed ? "agrees" : "disagrees")} with the exact odds. The largest gap is {100 * gap:0.00} points; ")
            + Invariant($"chance{(unfinished > 0 ? " and open races allow" : " allows")} {100 * allowed:0.00} (error probability {Error:P0}).");
        return new Findings(new { attack.Share, races, unfinished, gap, margin, error = Error, rows }, [new Panel("The measurement", sentence, [PlotOf(rows)])]);
    }

    private static Cell Percent(double share) => (Cell)(100 * share) with { Text = Invariant($"{100 * share:0.000}") };

    private static void ShowPatience(OutputWriter output, DoubleSpend attack, RaceResult[] results, int unfinished)
    {
        output.Line("With half of the power or more, success is only a matter of time", Tone.Strong);
        output.Table(
            [Column.Right("blocks mined"), Column.Right("reversed %")],
            Seq.Of(25, 50, 100, 500, 1000, attack.MaxBlocks).Select(blocks =>
                new[] { blocks, Percent((double)results.Count(race => race.IsReversed && race.Mined <= blocks) / results.Length) }));
        output.Line($"Still open after {attack.MaxBlocks} blocks, and counted as lost: {Counted.Of(unfinished, "race")}.");
    }

    private static void ShowEnough(OutputWriter output)
    {
        output.Line(Invariant($"Confirmations for a risk below {Risk:P1}, by formula"), Tone.Strong);
        output.Table(
            [.. Seq.Of("share %", "exact", "Nakamoto", "hours on Bitcoin").Select(Column.Right)],
            Seq.Of(10, 20, 30, 40, 45, 50).Select(share => Odds.Enough(Odds.Exact, share / 100.0, Risk) is { } z
                ? new Cell[] { share, z, Odds.Enough(Odds.Poisson, share / 100.0, Risk)!.Value, Math.Round(z * Difficulty.Bitcoin.Spacing.TotalHours, 1) }
                : [share, "never", "never", "-"]));
        output.Line("The risk shrinks but never reaches zero. A bank cannot take back what it has paid out, so it waits.");
    }

    private static Plot PlotOf(List<Row> rows)
    {
        return new Plot(
            Axis.UpTo("confirmations", rows.Count - 1), new Axis("payments reversed, %", 0, 100),
            [Of("exact", Marker.Line, row => row.Exact), Of("Nakamoto", Marker.Line, row => row.Nakamoto), Of("measured", Marker.Ring, row => row.Measured)], []);

        Series Of(string name, Marker marker, Func<Row, double> odds) => new(name, marker, [.. rows.Select(row => ((double)row.Confirmations, 100 * odds(row)))]);
    }

    private sealed record Row(int Confirmations, double Measured, double Exact, double Nakamoto);
}
