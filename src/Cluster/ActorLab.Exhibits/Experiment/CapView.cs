using ActorLab.Checking;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>The table and the plots of <see cref="CapExperiment"/>.</summary>
internal static class CapView
{
    private const int BusyMillis = 100;

    private static readonly string[] Counts = ["attempted", "answered", "refused", "unknown", "stale", "lost", "recovery"];

    public static string NameOf(Side side) => side == Side.Majority ? "majority" : "minority";

    public static void Table(OutputWriter output, IReadOnlyList<CapFigures> stores, Band cut)
    {
        output.Table(
            ["store", "side", .. Counts.Select(Column.Right), "linearizable"],
            stores.SelectMany(store => store.Sides.Select(side => new Cell[]
            {
                Cell.Strong(store.Store), NameOf(side.Side), side.Attempted, side.Answered, Harm(side.Refused), Harm(side.Unknown),
                Harm(side.StaleReads), Harm(side.LostUpdates),
                side.RecoverySeconds is { } seconds ? FormattableString.Invariant($"{seconds:0.0} s") : Cell.Bad("not seen"), VerdictOf(store.Verdict),
            })));
        output.Line("Counts are of updates during the partition. Recovery: from the heal until updates get fresh answers again.", Tone.Dim);
        foreach (var warning in Warnings(stores, cut))
        {
            output.Line(warning, Tone.Warn);
        }
    }

    public static IEnumerable<string> Warnings(IReadOnlyList<CapFigures> stores, Band cut)
    {
        var samples = stores.SelectMany(store => store.Samples).ToList();
        if (samples.Exists(one => one.Ended < cut.From && one.Outcome != Outcome.Ok))
        {
            yield return "Some updates failed even before the partition, so not every failure in these figures is due to it.";
        }

        if (Percentiles.Of(samples.Where(one => one.At < cut.From).Select(one => one.Millis)).Median > BusyMillis)
        {
            yield return $"Most updates took over {BusyMillis} ms even before the partition: this machine is busy. "
                + "Try a lower --rate or fewer --nodes.";
        }
    }

    /// <summary>The figures of a run that is still going, at <paramref name="now"/> seconds.</summary>
    public static void TableSoFar(OutputWriter output, IEnumerable<(string Store, IEnumerable<CartUpdate> Updates)> stores, double now)
    {
        output.Table(
            ["store", "side", .. Counts[..^2].Select(Column.Right), Column.Right("answers/s"), Column.Right("median ms")],
            from store in stores
            let samples = CapFigures.SamplesOf(store.Updates, isKept: _ => true)
            from side in Enum.GetValues<Side>()
            let cut = SideFigures.Of(side, samples.FindAll(one => one.Side == side), now)
            let recent = samples.FindAll(one => one.Side == side && one.Outcome == Outcome.Ok && one.Ended > now - CartLoad.RoundSeconds)
            select new[]
            {
                Cell.Strong(store.Store), NameOf(side), cut.Attempted, cut.Answered, Harm(cut.Refused), Harm(cut.Unknown), Harm(cut.StaleReads),
                (double)recent.Count / CartLoad.RoundSeconds, recent.Count == 0 ? Cell.Dim("-") : Math.Round(Percentiles.Of(recent.Select(one => one.Millis)).Median),
            });
        output.Line($"Counts are of the partition; rate and latency, of the last {CartLoad.RoundSeconds} s. Lost updates and verdicts come at the end.", Tone.Dim);
    }

    /// <summary>All stores share their axes, so that they can be compared.</summary>
    public static IReadOnlyList<Panel> Panels(IReadOnlyList<CapFigures> stores, Band cut)
    {
        var all = stores.SelectMany(store => store.Samples).ToList();
        var seconds = (int)all.Max(one => one.At);
        var rates = stores.Select(store => BySide(store.Samples, Marker.Line, samples => PerSecond(samples, seconds))).ToList();
        var time = new Axis("seconds", 0, seconds + 1);
        var rate = Axis.UpTo("answered updates a second", rates.SelectMany(series => series).SelectMany(series => series.Points).Max(point => point.Y));
        var latency = Axis.Logarithmic("latency of each update in ms", [.. all.Select(one => one.Millis)]);
        return [.. stores.Select((store, i) => new Panel(store.Store, store.Sentence,
        [
            new Plot(time, rate, rates[i], [cut]),
            new Plot(time, latency,
            [
                .. BySide(store.Samples, Marker.Dot, Latencies),
                new Series("no answer", Marker.Cross, Latencies(store.Samples.Where(one => one.Outcome != Outcome.Ok))),
                new Series("stale read", Marker.Ring, Latencies(store.Samples.Where(one => one.IsStale))),
            ], [cut]),
        ]))];
    }

    private static List<Series> BySide(IReadOnlyList<CapSample> samples, Marker marker, Func<IEnumerable<CapSample>, List<(double, double)>> points) =>
        [.. Enum.GetValues<Side>().Select(side => new Series(NameOf(side), marker, points(samples.Where(one => one.Side == side && one.Outcome == Outcome.Ok))))];

    private static List<(double, double)> Latencies(IEnumerable<CapSample> samples) => [.. samples.Select(one => (one.At, one.Millis))];

    private static List<(double, double)> PerSecond(IEnumerable<CapSample> samples, int seconds)
    {
        var bySecond = samples.ToLookup(one => (int)one.Ended);
        return [.. Enumerable.Range(0, seconds).Select(second => (second + 0.5, (double)bySecond[second].Count()))];
    }

    private static Cell Harm(int count) => count == 0 ? count : Cell.Bad(count);

    private static Cell VerdictOf(VerdictKind verdict) => verdict switch
    {
        VerdictKind.Holds => Cell.Good("yes"),
        VerdictKind.Violated => Cell.Bad("no"),
        _ => Cell.Warn("undecided"),
    };
}
