using ActorLab.Core;
using static System.FormattableString;

namespace ActorLab.Workbench;

public enum Marker
{
    Line,
    Dot,
    Cross,
    Ring,
}

public sealed record Series(string Name, Marker Marker, IReadOnlyList<(double X, double Y)> Points);

/// <summary>A shaded range of the x axis.</summary>
public sealed record Band(double From, double To, string Label);

public sealed record Axis(string Label, double Min, double Max, bool IsLogarithmic = false)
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

/// <summary>
/// Up to four series, drawn as SVG for <see cref="ReportPart.Plots"/>. Bands may overlap: their labels stand in rows above the plot.
/// </summary>
public sealed record Plot(Axis X, Axis Y, IReadOnlyList<Series> Series, IReadOnlyList<Band> Bands)
{
    private const int Left = 46, Top = 38, Bottom = 164, Legend = 198, RowHeight = 17, MaxRows = 8, MaxLetters = 36;
    private const double LetterWidth = 6.6;

    /// <summary>Whether it takes the whole width of the page, as a long time series should.</summary>
    public bool IsWide { get; init; }

    private int Right => IsWide ? 1068 : 508;

    public string ToSvg()
    {
        var labels = LabelsOf();
        var above = RowHeight * labels.Select(label => label.Row ?? 0).DefaultIfEmpty(0).Max();
        return string.Concat(
        [
            $"<svg{(IsWide ? " class='wide'" : "")} viewBox='0 {-above} {Right + 12} {204 + above}' role='img' ",
            $"aria-label='{ReportPart.Escape($"{Y.Label} by {X.Label}")}'>",
            Text(Left, 14 - above, "start", Y.Label),
            Text(Right, Legend, "end", X.Label),
            .. labels.Select(Draw),
            .. Y.Ticks.Select(tick => Invariant($"<path class='grid' d='M{Left} {AtY(tick)}H{Right}'/>")),
            .. Y.Ticks.Select(tick => Text(Left - 6, AtY(tick) + 4, "end", Invariant($"{tick:0.###}"))),
            .. X.Ticks.Select(tick => Text(AtX(tick), Bottom + 16, "middle", Invariant($"{tick:0.###}"))),
            .. Series.Select(Draw),
            "</svg>",
        ]);
    }

    private double AtX(double value) => Math.Round(Left + (Math.Clamp(X.Share(value), 0, 1) * (Right - Left)), 1);

    private double AtY(double value) => Math.Round(Bottom - (Math.Clamp(Y.Share(value), 0, 1) * (Bottom - Top)), 1);

    /// <summary>Each band takes the lowest row in which it and its label have room. Without one, only hovering shows its label.</summary>
    private List<(Band Band, double Middle, int? Row)> LabelsOf()
    {
        var (ends, labels) = (new double[MaxRows], new List<(Band, double, int?)>());
        foreach (var band in Bands.OrderBy(band => band.From))
        {
            var (from, to, half) = (AtX(band.From), AtX(band.To), Math.Min(band.Label.Length, MaxLetters) * LetterWidth / 2);
            var middle = Math.Clamp((from + to) / 2, half, Right + 12 - half);
            var row = Array.FindIndex(ends, end => end <= Math.Min(from, middle - half));
            if (row >= 0)
            {
                ends[row] = Math.Max(to, middle + half);
            }

            labels.Add((band, middle, row < 0 ? null : row));
        }

        return labels;
    }

    private string Draw((Band Band, double Middle, int? Row) label, int index)
    {
        var (from, to, y) =
            (AtX(label.Band.From), Math.Max(AtX(label.Band.To), AtX(label.Band.From) + 2), Top - (RowHeight * (label.Row ?? 0)));
        var shade = Invariant($"<path class='band{index % 2}' d='M{from} {y - 2}H{to}V{Bottom}H{from}Z'>")
            + $"<title>{ReportPart.Escape(label.Band.Label)}</title></path>";
        return label.Row is null ? shade
            : shade + Invariant($"<path class='span' d='M{from + 0.5} {y - 2}H{to - 0.5}'/>")
                + Text(label.Middle, y - 6, "middle", SafeText.Shorten(label.Band.Label, MaxLetters));
    }

    private string Draw(Series series, int index)
    {
        var points = series.Points.Select(point => (X: AtX(point.X), Y: AtY(point.Y))).ToList();
        var line = series.Marker == Marker.Line ? $"<polyline points='{string.Join(' ', points.Select(point => Invariant($"{point.X},{point.Y}")))}'/>" : "";
        var key = Left + 4 + (index * (IsWide ? 150 : 92));
        var symbols = points.Distinct().Select(point => Symbol(series.Marker, point.X, point.Y))
            .Append(Symbol(series.Marker, key, Legend - 4));
        return $"<g class='series{index}'>{line}{string.Concat(symbols)}</g>" + Text(key + 9, Legend, "start", series.Name);
    }

    private static string Symbol(Marker marker, double x, double y) => marker switch
    {
        Marker.Cross => Invariant($"<path d='M{x} {y}m-3-3l6 6m0-6l-6 6'/>"),
        Marker.Ring => Invariant($"<circle cx='{x}' cy='{y}' r='4' fill='none'/>"),
        _ => Invariant($"<circle cx='{x}' cy='{y}' r='1.7'/>"),
    };

    private static string Text(double x, double y, string anchor, string text) =>
        Invariant($"<text x='{x:0.#}' y='{y:0.#}' text-anchor='{anchor}'>{ReportPart.Escape(text)}</text>");
}
