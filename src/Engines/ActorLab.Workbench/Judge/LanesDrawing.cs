using System.Globalization;
using System.Text;
using ActorLab.Core;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Workbench;

/// <summary>How one operation is drawn.</summary>
/// <param name="Label">The words on its bar.</param>
/// <param name="Title">What hovering over it shows.</param>
/// <param name="Number">Its place in an order or a proof, from 1; 0 if it has none.</param>
/// <param name="IsFaded">Whether it is only there for context.</param>
internal sealed record Bar(string Label, string Title, int Number, bool IsFaded);

/// <summary>Operations as SVG: a lane for each client, a bar from each call to its return, and red for the impossible answer.</summary>
internal sealed class LanesDrawing
{
    private const int LaneHeight = 30;
    private const int NamesWidth = 110;

    /// <summary>A letter is seldom wider.</summary>
    private const int LetterWidth = 7;

    /// <summary>A long history is opened where it breaks.</summary>
    private const string ToTheFault =
        "{ const box = document.currentScript.previousElementSibling, bad = box.querySelector('.bad').getBoundingClientRect(), "
        + "view = box.getBoundingClientRect(); box.scrollTo(Math.min(bad.right - view.right + 160, bad.left - view.left - 130), "
        + "bad.bottom - view.bottom + 60); }";

    private readonly StringBuilder _html = new();
    private readonly Seq<HistoryOperation> _operations;
    private readonly Dictionary<int, Bar> _bars;
    private readonly HistoryLanes _lanes;
    private readonly int? _culprit;

    private LanesDrawing(Seq<HistoryOperation> operations, Dictionary<int, Bar> bars, int? culprit)
    {
        (_operations, _bars, _culprit) = (operations, bars, culprit);
        _lanes = new HistoryLanes(operations, [.. bars.Keys], i => WidthOf(bars[i]));
    }

    private int Height => (_lanes.Lanes.Count * LaneHeight) + 10;

    /// <param name="operations">Those of the history.</param>
    /// <param name="bars">What is drawn, by index.</param>
    /// <param name="culprit">The index of the impossible answer, if there is one.</param>
    public static ReportPart Of(Seq<HistoryOperation> operations, Dictionary<int, Bar> bars, int? culprit) =>
        new LanesDrawing(operations, bars, culprit).Render();

    /// <summary>The colours of the three outcomes, and further entries as markup.</summary>
    public static ReportPart Legend(params IEnumerable<string> more) => new(string.Concat(
    [
        "<p class=\"legend\">",
        Swatch("ok", "answered"),
        Swatch("unknown", "outcome unknown: it may take effect at any later time, or never"),
        Swatch("failed", "failed: it has no effect"),
        .. more,
        "</p>",
    ]));

    public static string Swatch(string style, string meaning) =>
        $"<span><svg width=\"26\" height=\"16\"><rect class=\"{style}\" x=\"1\" y=\"1\" width=\"24\" height=\"14\" "
            + $"rx=\"3\"/></svg>{meaning}</span>";

    private static int WidthOf(Bar bar) =>
        ((SafeText.Escape(bar.Label).Length
            + (bar.Number > 0 ? bar.Number.ToString(CultureInfo.InvariantCulture).Length + 1 : 0)) * LetterWidth) + 8;

    private ReportPart Render()
    {
        _html.Append(
            $"<div class=\"scroll history\"><div class=\"lanes\"><div class=\"names\"><svg width=\"{NamesWidth}\" height=\"{Height}\">");
        foreach (var (lane, (name, _)) in _lanes.Lanes.Index())
        {
            _html.Append($"<text x=\"4\" y=\"{(lane * LaneHeight) + 19}\"><title>{Escape(name)}</title>")
                .Append($"{Escape(SafeText.Shorten(name, NamesWidth / LetterWidth))}</text>");
        }

        _html.Append($"</svg></div><svg width=\"{_lanes.Width}\" height=\"{Height}\" role=\"img\">");
        foreach (var (lane, (_, operations)) in _lanes.Lanes.Index())
        {
            var y = (lane * LaneHeight) + (LaneHeight / 2);
            _html.Append($"<line class=\"lane\" x1=\"0\" x2=\"{_lanes.Width}\" y1=\"{y}\" y2=\"{y}\"/>");
            operations.ForEach(i => Draw(i, lane * LaneHeight));
        }

        if (_culprit is not { } culprit)
        {
            return new ReportPart(_html.Append("</svg></div></div>").ToString());
        }

        var x = _lanes.BarOf(_operations[culprit]).To;
        _html.Append($"<line class=\"cut\" x1=\"{x}\" x2=\"{x}\" y1=\"0\" y2=\"{_lanes.Lanes.Count * LaneHeight}\"/>");
        return new ReportPart(_html.Append($"</svg></div></div><script>{ToTheFault}</script>").ToString()) { Scripts = [ToTheFault] };
    }

    private void Draw(int i, int top)
    {
        var (bar, (from, to)) = (_bars[i], _lanes.BarOf(_operations[i]));
        var kind = _operations[i].Outcome switch { Outcome.Ok => "ok", Outcome.Unknown => "unknown", _ => "failed" };
        _html.Append(
            $"<g><title>{Escape(bar.Title)}</title><rect class=\"{(i == _culprit ? "bad" : bar.IsFaded ? $"{kind} other" : kind)}\" ")
            .Append($"x=\"{from}\" y=\"{top + 4}\" width=\"{Math.Max(to - from, 6)}\" height=\"{LaneHeight - 8}\" rx=\"3\"/>")
            .Append($"<text x=\"{from + 3}\" y=\"{top + 19}\">{(bar.Number > 0 ? $"<tspan class=\"place\">{bar.Number}</tspan> " : "")}")
            .Append($"{Escape(bar.Label)}</text></g>\n");
    }
}
