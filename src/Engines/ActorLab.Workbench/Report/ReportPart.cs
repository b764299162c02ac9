using System.Net;
using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A piece of a <see cref="ReportPage"/>. The methods here take text, and escape it.</summary>
/// <param name="Html">Markup for the classes of report.css. The page's policy ignores style attributes.</param>
public sealed record ReportPart(string Html)
{
    public static readonly ReportPart Empty = new("");

    /// <summary>A cell with more letters may wrap.</summary>
    private const int LongCell = 48;

    /// <summary>The text of each script in the markup. Any other is not run.</summary>
    public IReadOnlyList<string> Scripts { get; init; } = [];

    /// <summary>The same for style sheets.</summary>
    public IReadOnlyList<string> Styles { get; init; } = [];

    /// <summary>Text as markup, with control characters made visible.</summary>
    public static string Escape(string text) => WebUtility.HtmlEncode(SafeText.Escape(text));

    public static ReportPart Join(params IEnumerable<ReportPart> parts)
    {
        var all = parts.ToList();
        return new ReportPart(string.Join('\n', all.Select(part => part.Html)))
        {
            Scripts = [.. all.SelectMany(part => part.Scripts)],
            Styles = [.. all.SelectMany(part => part.Styles)],
        };
    }

    /// <summary>A card, with a heading unless the title is empty.</summary>
    public static ReportPart Section(string title, params IEnumerable<ReportPart> parts) =>
        Join([new($"<section>{(title.Length > 0 ? Heading(title).Html : "")}"), .. parts, new("</section>")]);

    public static ReportPart Heading(string text) => new($"<h2>{Escape(text)}</h2>");

    public static ReportPart Subheading(string text) => new($"<h3>{Escape(text)}</h3>");

    public static ReportPart Paragraph(params IEnumerable<Cell> cells) => new($"<p>{string.Concat(cells.Select(cell =>
        cell.Tone == default ? Escape(cell.Text) : $"<span class=\"{cell.Tone}\">{Escape(cell.Text)}</span>"))}</p>");

    /// <summary>A list with numbers.</summary>
    public static ReportPart Steps(IEnumerable<string> texts) => new($"<ol>{Items(texts)}</ol>");

    /// <summary>A list of side notes.</summary>
    public static ReportPart Notes(IEnumerable<string> texts) => new($"<ul class=\"Dim\">{Items(texts)}</ul>");

    public static ReportPart Table(Output.Table table)
    {
        return new($"<div class=\"scroll\"><table>{Row("th", table.Columns.Select(column => new Cell(column.Name)))}"
            + $"{string.Concat(table.Rows.Select(row => Row("td", row)))}</table></div>");

        string Row(string tag, IEnumerable<Cell> cells) => $"<tr>{string.Concat(cells.Select((cell, i) =>
            $"<{tag} class=\"{cell.Tone} {table.Columns[i].Align}{(cell.Text.Length > LongCell ? " long" : "")}\">{Escape(cell.Text)}</{tag}>"))}</tr>";
    }

    /// <summary>Preformatted lines, folded away under their title. The caller limits how many.</summary>
    public static ReportPart Log(string title, IEnumerable<string> lines, bool isOpen = false) => new(
        $"<details{(isOpen ? " open" : "")}><summary>{Escape(title)}</summary>"
        + $"<pre>{string.Join('\n', lines.Select(line => string.Join('\t', line.Split('\t').Select(Escape))))}</pre></details>");

    /// <summary>Side by side, as far as there is room.</summary>
    public static ReportPart Plots(params IEnumerable<Plot> plots) =>
        new($"<div class=\"plots\">{string.Concat(plots.Select(plot => plot.ToSvg()))}</div>");

    /// <summary>What the terminal showed. Progress is of no interest afterwards.</summary>
    public static ReportPart Of(Output output) => output switch
    {
        Output.Line { Parts: [{ Tone: Tone.Strong } heading] } => Heading(heading.Text),
        Output.Line line => Paragraph(line.Parts),
        Output.Table table => Section("", Table(table)),
        _ => Empty,
    };

    private static string Items(IEnumerable<string> texts) => string.Concat(texts.Select(text => $"<li>{Escape(text)}</li>"));
}
