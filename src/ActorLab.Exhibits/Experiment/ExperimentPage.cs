using ActorLab.Core;
using static System.Net.WebUtility;

namespace ActorLab.Lab.Experiment;

/// <summary>An experiment as one HTML file, without scripts: the plots, then what the terminal showed.</summary>
internal static class ExperimentPage
{
    private const string Style = """
        :root { --page: #f6f7f9; --card: #fff; --ink: #17202c; --soft: #566273; --line: #d7dce3; --blue: #1f5fd0; --warn: #b86400; --bad: #c22b2b; --good: #1b7f4b }
        @media (prefers-color-scheme: dark) {
          :root { --page: #10151c; --card: #18202a; --ink: #e7ecf3; --soft: #a3b0c0; --line: #2c3744; --blue: #78a9ff; --warn: #f0b94a; --bad: #ff8078; --good: #5ecb8f }
        }
        body { max-width: 1120px; margin: auto; padding: 8px 16px 32px; font: 15px/1.45 system-ui, sans-serif; background: var(--page); color: var(--ink) }
        h1 { font-size: 26px } h2 { font-size: 18px; margin: 28px 0 4px } section h2 { margin-top: 0 } p { margin: 4px 0 }
        section { margin: 12px 0; padding: 12px 16px; overflow-x: auto; background: var(--card); border: 1px solid var(--line); border-radius: 8px }
        .plots { display: grid; gap: 16px; margin-top: 8px; grid-template-columns: repeat(auto-fit, minmax(min(400px, 100%), 1fr)) }
        table { border-collapse: collapse; font-variant-numeric: tabular-nums; white-space: nowrap; font-size: 14px }
        th, td { padding: 3px 9px; text-align: left } td { border-top: 1px solid var(--line) } th { color: var(--soft); font-weight: normal }
        .Right { text-align: right } .Center { text-align: center } .Strong { font-weight: 600 } .Dim { color: var(--soft) }
        .Good { color: var(--good) } .Warn, .series1 { color: var(--warn) } .Bad, .series2 { color: var(--bad) } .series0 { color: var(--blue) }
        text { font-size: 12px; fill: var(--soft) } .grid { stroke: var(--line) } .band0 { fill: #8883 } .band1 { fill: #8881 }
        g { stroke: currentColor; fill: currentColor } polyline { fill: none; stroke-width: 2 } .series1 polyline { stroke-dasharray: 5 4 }
        """;

    public static string Of(string title, IEnumerable<Panel> panels, IEnumerable<Output> said) => $"""
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
        <title>{HtmlEncode(title)}</title>
        <style>{Style}</style>
        <h1>{HtmlEncode(title)}</h1>
        {string.Join('\n', panels.Select(Html))}
        {string.Join('\n', said.Select(Html))}
        </html>
        """;

    private static string Html(Panel panel) => $"<section><h2>{HtmlEncode(panel.Title)}</h2><p>{HtmlEncode(panel.Sentence)}</p>"
        + $"<div class='plots'>{string.Concat(panel.Plots.Select(plot => plot.ToSvg()))}</div></section>";

    private static string Html(Output output) => output switch
    {
        Output.Line { Parts: [{ Tone: Tone.Strong } heading] } => $"<h2>{HtmlEncode(heading.Text)}</h2>",
        Output.Line line => $"<p>{string.Concat(line.Parts.Select(part => $"<span class='{part.Tone}'>{HtmlEncode(part.Text)}</span>"))}</p>",
        Output.Table table => $"<section><table>{Row("th", table, table.Columns.Select(column => new Cell(column.Name)))}"
            + $"{string.Concat(table.Rows.Select(row => Row("td", table, row)))}</table></section>",
        _ => "", // Progress is of no interest afterwards.
    };

    private static string Row(string tag, Output.Table table, IEnumerable<Cell> cells) =>
        $"<tr>{string.Concat(cells.Select((cell, i) => $"<{tag} class='{cell.Tone} {table.Columns[i].Align}'>{HtmlEncode(cell.Text)}</{tag}>"))}</tr>";
}
