using System.Globalization;
using ActorLab.Core;
using ActorLab.Workbench;

namespace ActorLab.Exhibits.Experiment;

/// <summary>The table and the plots of <see cref="PacelcExperiment"/>.</summary>
internal static class PacelcView
{
    public static void Table(OutputWriter output, IReadOnlyList<PacelcFigures> levels)
    {
        var links = levels.SelectMany(level => level.Links).Select(link => link.LinkMillis).ToSet();
        output.Table([.. Columns(links), Column.Right("stale")], levels.Select(level =>
            Row(level, links, [.. level.Links.Select(link => (link.Read.Median, link.Write.Median))], "0.0").Append(StaleOf(level)).ToList()));
        output.Line("Stale: reads through another node, right after a write, that missed it.", Tone.Dim);
    }

    public static void ThroughputTable(OutputWriter output, IReadOnlyList<PacelcFigures> levels)
    {
        var links = levels[0].Links.Select(link => link.LinkMillis).ToSet();
        output.Table(Columns(links), levels.Select(level => Row(level, links, [.. level.Throughput.Select(link => (link.ReadsPerSecond, link.WritesPerSecond))], "0")));
    }

    /// <summary>All levels share their axes, so that they can be compared.</summary>
    public static IReadOnlyList<Panel> Panels(IReadOnlyList<PacelcFigures> levels, IReadOnlyList<Band> bands)
    {
        var delay = Axis.UpTo("link delay in ms", levels[0].Links[^1].LinkMillis);
        var median = Axis.UpTo("median latency in ms", levels.SelectMany(level => level.Links).Max(link => Math.Max(link.Read.Median, link.Write.Median)));
        var rate = Axis.Logarithmic(
            "answered calls a second", [.. levels.SelectMany(RatesOf).SelectMany(series => series.Points).Select(point => point.Y).DefaultIfEmpty(1)]);
        var time = new Axis("seconds", 0, bands[^1].To);
        var each = Axis.Logarithmic(
            "latency of each call in ms", [.. levels.SelectMany(level => level.Samples).SelectMany(one => new[] { one.ReadMillis, one.WriteMillis })]);
        return [.. levels.Select(level => new Panel($"{level.Store} ({level.Level})", level.Sentence,
        [
            new Plot(delay, median,
            [
                new Series("read", Marker.Line, [.. level.Links.Select(link => ((double)link.LinkMillis, link.Read.Median))]),
                new Series("write", Marker.Line, [.. level.Links.Select(link => ((double)link.LinkMillis, link.Write.Median))]),
            ], []),
            new Plot(delay, rate, RatesOf(level), []),
            new Plot(time, each,
            [
                new Series("read", Marker.Dot, [.. level.Samples.Select(one => (one.At, one.ReadMillis))]),
                new Series("write", Marker.Dot, [.. level.Samples.Select(one => (one.At, one.WriteMillis))]),
            ], bands),
        ]))];
    }

    private static Column[] Columns(Set<int> links) =>
        ["level", "store", .. links.Select(link => Column.Right($"read @{link}")), .. links.Select(link => Column.Right($"write @{link}"))];

    /// <summary>Cells stay empty for the links that are yet to be measured.</summary>
    private static Cell[] Row(PacelcFigures level, Set<int> links, List<(double Read, double Write)> measured, string format)
    {
        return [level.Level, Cell.Strong(level.Store), .. Cells(i => measured[i].Read), .. Cells(i => measured[i].Write)];

        IEnumerable<Cell> Cells(Func<int, double> value) =>
            links.Select((_, i) => new Cell(i < measured.Count ? value(i).ToString(format, CultureInfo.InvariantCulture) : ""));
    }

    private static Cell StaleOf(PacelcFigures level)
    {
        var stale = level.Links.Sum(link => link.StaleReads);
        return new Cell($"{stale}/{level.Samples.Count}", stale > 0 ? Tone.Bad : Tone.Plain);
    }

    /// <summary>A logarithmic axis has no zero, so rates below one are drawn as one.</summary>
    private static Series[] RatesOf(PacelcFigures level) =>
    [
        new("read", Marker.Line, [.. level.Throughput.Select(link => ((double)link.LinkMillis, Math.Max(1, link.ReadsPerSecond)))]),
        new("write", Marker.Line, [.. level.Throughput.Select(link => ((double)link.LinkMillis, Math.Max(1, link.WritesPerSecond)))]),
    ];
}
