using System.Net;
using static System.FormattableString;

namespace ActorLab.Lab.Experiment;

internal enum Marker
{
    Line,
    Dot,
    Cross,
    Ring,
}

internal sealed record Series(string Name, Marker Marker, IReadOnlyList<(double X, double Y)> Points);

/// <summary>A shaded range of the x axis.</summary>
internal sealed record Band(double From, double To, string Label);

internal sealed record Axis(string Label, double Min, double Max, bool IsLogarithmic = false)
{
    public IEnumerable<double> Ticks => IsLogarithmic
        ? Enumerable.Range(0, (int)Math.Round(Math.Log10(Max / Min)) + 1).Select(i => Min * Math.Pow(10, i))
        : Enumerable.Range(0, (int)(((Max - Min) / StepFor(Max - Min)) + 1.001)).Select(i => Min + (i * StepFor(Max - Min)));

    /// <summary>From zero to the next round number.</summary>
    public static Axis UpTo(string label, double max) => new(label, 0, max > 0 ? Math.Ceiling(max / StepFor(max)) * StepFor(max) : 1);

    /// <summary>Between the powers of ten that enclose these positive values.</summary>
    public static Axis Logarithmic(string label, IReadOnlyList<double> values) =>
        new(label, PowerBelow(values.Min()), 10 * PowerBelow(values.Max()), IsLogarithmic: true);

    /// <summary>0 at the minimum, 1 at the maximum.</summary>
    public double Share(double value) => IsLogarithmic ? Math.Log(value / Min) / Math.Log(Max / Min) : (value - Min) / (Max - Min);

    private static double PowerBelow(double value) => Math.Pow(10, Math.Floor(Math.Log10(value)));

    private static double StepFor(double range) => PowerBelow(range) * ((range / PowerBelow(range)) switch { < 1.3 => 0.2, < 3 => 0.5, < 6 => 1, _ => 2 });
}

/// <summary>Up to four series, drawn as SVG that the style of <see cref="ExperimentPage"/> colours.</summary>
internal sealed record Plot(Axis X, Axis Y, IReadOnlyList<Series> Series, IReadOnlyList<Band> Bands)
{
    private const int Left = 46, Right = 508, Top = 38, Bottom = 164, Legend = 198;

    public string ToSvg() => string.Concat(
    [
        $"<svg viewBox='0 0 520 204' role='img' aria-label='{WebUtility.HtmlEncode($"{Y.Label} by {X.Label}")}'>",
        Text(Left, 14, "start", Y.Label),
        Text(Right, Legend, "end", X.Label),
        .. Bands.Select(Draw),
        .. Y.Ticks.Select(tick => Invariant($"<path class='grid' d='M{Left} {AtY(tick)}H{Right}'/>")),
        .. Y.Ticks.Select(tick => Text(Left - 6, AtY(tick) + 4, "end", Invariant($"{tick:0.###}"))),
        .. X.Ticks.Select(tick => Text(AtX(tick), Bottom + 16, "middle", Invariant($"{tick:0.###}"))),
        .. Series.Select(Draw),
        "</svg>",
    ]);

    private double AtX(double value) => Math.Round(Left + (X.Share(value) * (Right - Left)), 1);

    private double AtY(double value) => Math.Round(Bottom - (Y.Share(value) * (Bottom - Top)), 1);

    private string Draw(Band band, int index) =>
        Invariant($"<path class='band{index % 2}' d='M{AtX(band.From)} {Top - 17}H{AtX(band.To)}V{Bottom}H{AtX(band.From)}Z'/>")
        + Text(AtX((band.From + band.To) / 2), Top - 4, "middle", band.Label);

    private string Draw(Series series, int index)
    {
        var points = series.Points.Select(point => (X: AtX(point.X), Y: AtY(point.Y))).ToList();
        var line = series.Marker == Marker.Line ? $"<polyline points='{string.Join(' ', points.Select(point => Invariant($"{point.X},{point.Y}")))}'/>" : "";
        var key = Left + 4 + (index * 92);
        var symbols = points.Select(point => Symbol(series.Marker, point.X, point.Y)).Append(Symbol(series.Marker, key, Legend - 4));
        return $"<g class='series{index}'>{line}{string.Concat(symbols)}</g>" + Text(key + 9, Legend, "start", series.Name);
    }

    private static string Symbol(Marker marker, double x, double y) => marker switch
    {
        Marker.Cross => Invariant($"<path d='M{x} {y}m-3-3l6 6m0-6l-6 6'/>"),
        Marker.Ring => Invariant($"<circle cx='{x}' cy='{y}' r='4' fill='none'/>"),
        _ => Invariant($"<circle cx='{x}' cy='{y}' r='1.7'/>"),
    };

    private static string Text(double x, double y, string anchor, string text) =>
        Invariant($"<text x='{x:0.#}' y='{y:0.#}' text-anchor='{anchor}'>{WebUtility.HtmlEncode(text)}</text>");
}
