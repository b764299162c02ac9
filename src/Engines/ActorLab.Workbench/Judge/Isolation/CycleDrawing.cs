using System.Text;
using ActorLab.Checking;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A cycle as SVG. The transactions stand in two columns, and the arrows run clockwise: down the right one and up the left.</summary>
internal sealed class CycleDrawing
{
    private const int BoxWidth = 320;
    private const int GapX = 170;
    private const int GapY = 60;
    private const int LineHeight = 19;
    private const int MaxLetters = 38;
    private const int MaxSteps = 6;

    private readonly StringBuilder _svg = new();
    private readonly IsolationReport _report;
    private readonly Seq<Dependency> _cycle;
    private readonly int _boxes;
    private readonly int _boxHeight;

    private CycleDrawing(IsolationReport report, Seq<Dependency> cycle)
    {
        (_report, _cycle, _boxes) = (report, cycle, Math.Min(cycle.Count, IsolationReport.MaxShown));
        _boxHeight = (Enumerable.Range(0, _boxes).Max(box => LinesOf(box).Count) * LineHeight) + 16;
    }

    private int Rows => (_boxes + 1) / 2;

    public static string Render(IsolationReport report, Seq<Dependency> cycle) => new CycleDrawing(report, cycle).Render();

    private string Render()
    {
        _svg.Append($"<svg role=\"img\" aria-label=\"The cycle listed below\" width=\"{(2 * BoxWidth) + GapX + 2}\" height=\"{(Rows * (_boxHeight + GapY)) - GapY + 2}\">");
        for (var box = 0; box < _boxes; box++)
        {
            var (x, y) = CornerOf(box);
            _svg.Append($"<rect x=\"{x}\" y=\"{y}\" width=\"{BoxWidth}\" height=\"{_boxHeight}\" rx=\"6\"/>");
            foreach (var (text, isStrong) in LinesOf(box))
            {
                y += LineHeight;
                _svg.Append($"<text x=\"{x + 10}\" y=\"{y + 3}\"{(isStrong ? " class=\"strong\"" : "")}>{Fit(text, MaxLetters)}</text>");
            }

            Arrow(box);
        }

        return _svg.Append("</svg>").ToString();
    }

    /// <summary>The steps on the cycle are emphasised, and are all that is shown of a long transaction.</summary>
    private List<(string Text, bool IsStrong)> LinesOf(int box)
    {
        if (box == _boxes - 1 && _boxes < _cycle.Count)
        {
            return [($"{_cycle.Count - box:N0} more transactions", true)];
        }

        var (leaving, arriving) = (_cycle[box], _cycle[(box + _cycle.Count - 1) % _cycle.Count]);
        var steps = _report.StepsOf(leaving.From);
        var shown = steps.Select(step => (Text: step.ToString(), IsStrong: ReferenceEquals(step, leaving.Earlier) || ReferenceEquals(step, arriving.Later)))
            .Where(line => line.IsStrong || steps.Count <= MaxSteps).ToList();
        if (shown.Count < steps.Count)
        {
            shown.Add(($"({steps.Count - shown.Count:N0} steps not shown)", false));
        }

        return [(Anomaly.NameOf(leaving.From), true), (_report.OriginOf(leaving.From), false), .. shown];
    }

    private (int X, int Y) CornerOf(int box)
    {
        var (column, row) = box == 0 ? (0, 0) : box <= Rows ? (1, box - 1) : (0, _boxes - box);
        return (1 + (column * (BoxWidth + GapX)), 1 + (row * (_boxHeight + GapY)));
    }

    private void Arrow(int box)
    {
        var number = box == _boxes - 1 ? _cycle.Count : box + 1;
        var (edge, from, to) = (_cycle[number - 1], CornerOf(box), CornerOf((box + 1) % _boxes));
        var (centre, upper, lower) = (BoxWidth / 2, _boxHeight / 3, _boxHeight * 3 / 4);
        var (x, y, tipX, tipY, angle) = (to.X - from.X, to.Y - from.Y) switch
        {
            (0, > 0) => (from.X + centre, from.Y + _boxHeight, to.X + centre, to.Y, 90),
            (0, _) => (from.X + centre, from.Y, to.X + centre, to.Y + _boxHeight, 270),
            (_, not 0) => (from.X, from.Y + lower, to.X + centre, to.Y + _boxHeight, 270), // around the empty corner of an odd cycle
            _ when box == 0 => (from.X + BoxWidth, from.Y + upper, to.X, to.Y + upper, 0),
            _ => (from.X, from.Y + lower, to.X + BoxWidth, to.Y + lower, 180),
        };
        var place = x == tipX ? $"x=\"{x + 10}\" y=\"{((y + tipY) / 2) + 4}\"" : $"x=\"{(x + tipX) / 2}\" y=\"{y - 8}\" text-anchor=\"middle\"";
        _svg.Append(
            $"<g class=\"edge {edge.Label}{(edge.IsInferred ? " inferred" : "")}\"><title>{ReportPart.Escape(edge.ToString())}</title>")
            .Append($"<path d=\"M{x} {y}H{tipX}V{tipY}\"/><polygon points=\"1,0 -11,-6 -11,6\" transform=\"translate({tipX} {tipY}) rotate({angle})\"/>")
            .Append($"<text {place}>{Fit($"{number}. {edge.Label} {edge.Earlier?.Key}", 18)}</text></g>");
    }

    private static string Fit(string text, int letters) => ReportPart.Escape(Abridge.Middle(SafeText.Escape(text), letters));
}
