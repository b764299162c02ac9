using System.Net;
using System.Text;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A verdict on isolation as a self-contained page without scripts.</summary>
internal static class IsolationPage
{
    private const string Style = """
        body { font: 15px/1.5 system-ui, sans-serif; max-width: 62em; margin: 2em auto; padding: 0 1em; color: #222; background: #fff; overflow-wrap: anywhere }
        h1 { margin-bottom: 0 } h2 { font-size: 1.2em; margin-top: 1.8em; padding-top: .8em; border-top: 1px solid #ddd } h3 { font-size: 1em }
        table { border-collapse: collapse } td, th { text-align: left; padding: .1em 2em .1em 0; vertical-align: top } td:nth-child(-n+2) { white-space: nowrap }
        .good { color: #17703a } .bad { color: #b3261e } .open { color: #8a6100 } .note { color: #595959 } .scroll { overflow-x: auto } ul { padding: 0; list-style: none }
        svg text { font: 13px ui-monospace, monospace; fill: #595959 } svg .strong { font-weight: bold; fill: #222 }
        svg rect { fill: #f6f8fa; stroke: #8c959f } .edge path { fill: none; stroke: currentColor; stroke-width: 2 }
        .edge polygon, .edge text { fill: currentColor; font-weight: bold } .inferred path { stroke-dasharray: 6 4 }
        .ww { color: #6f42c1 } .wr { color: #0b62c4 } .rw { color: #b3261e } .process, .realtime { color: #17703a }
        """;

    private const string Legend = """
        <p class="note">An arrow points to the transaction that must come later. <b class="ww">ww</b>: it wrote a later version.
        <b class="wr">wr</b>: it read the other's write. <b class="rw">rw</b>: it wrote a later version than the other read.
        <b class="process">process</b>, <b class="realtime">realtime</b>: it began after the other had finished. Dashed: inferred by the search.</p>
        """;

    public static string Render(IsolationReport report, string fileName)
    {
        var page = new StringBuilder("<!doctype html><html lang=\"en\"><meta charset=\"utf-8\"><meta name=\"viewport\" content=\"width=device-width\">")
            .Append($"<title>{Text(report.Headline)}</title><style>{Style}</style><h1>{Text(report.Headline)}</h1>")
            .Append($"<p class=\"note\">{Text(fileName)}, {report.Totals}</p>")
            .AppendJoin("", report.Remarks.Select(remark => $"<p class=\"open\">{Text(remark)}</p>"))
            .Append("<div class=\"scroll\"><table><tr><th>level<th>verdict<th>by");
        foreach (var level in IsolationLevel.All)
        {
            var holds = report.Result.Holds[level];
            var tone = holds switch { true => "good", false => "bad", null => "open" };
            page.Append($"<tr><td>{level}<td class=\"{tone}\">{IsolationReport.WordOf(holds)}<td>{report.Against(level)}");
        }

        page.Append("</table></div>\n");
        foreach (var anomaly in report.Relevant)
        {
            page.Append($"<h2>{IsolationReport.TitleOf(anomaly)}</h2><p>{Text(anomaly.Summary)}</p>");
            for (var i = 0; i < anomaly.Cycles.Count; i++)
            {
                page.Append(IsolationReport.CaseOf(anomaly, i) is { } heading ? $"<h3>{heading}</h3>" : "")
                    .Append($"<div class=\"scroll\">{CycleDrawing.Render(report, anomaly.Cycles[i])}</div>")
                    .Append($"<ol>{Items(IsolationReport.StepsOf(anomaly.Cycles[i]))}</ol>");
            }

            page.Append($"<ul class=\"note\">{Items(report.Describe(anomaly))}</ul>\n");
        }

        return page.Append(report.Relevant.Any(anomaly => !anomaly.Cycles.IsEmpty) ? Legend : "").Append("</html>\n").ToString();
    }

    public static string Text(string text) => WebUtility.HtmlEncode(SafeText.Escape(text));

    private static string Items(IEnumerable<string> texts) => string.Concat(texts.Select(text => $"<li>{Text(text)}</li>"));
}
