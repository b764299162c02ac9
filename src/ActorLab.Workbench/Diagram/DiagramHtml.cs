using System.Text;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A picture as a page that fills its window: alone in a file, or in a frame of a report or of the live page.</summary>
internal static class DiagramHtml
{
    private static readonly string[] Programs =
        ["model.js", "words.js", "view.js", "marks.js", "underway.js", "panel.js", "controls.js", "start.js"];

    private static readonly string[] FigureModules =
        ["figure-pen.js", "figure-grid.js", "figure-graph.js", "figure-timeline.js", "figure.js"];

    private static string Style =>
        field ??= ReportPage.Colours + ReportPage.Resource("diagram/diagram.css") + ReportPage.Resource("diagram/figure.css");

    /// <summary>The live page's modules in a scope of their own: a page that is one file cannot import any.</summary>
    private static string Figures
    {
        get
        {
            var lines = FigureModules.SelectMany(name => ReportPage.Resource($"diagram/{name}").Split('\n'))
                .Where(line => !line.StartsWith("import ", StringComparison.Ordinal))
                .Where(line => line.TrimStart() is not (['/', '*', '*', ..] or ['*', ..])) // JSDoc, which names the modules too
                .Select(line => line.StartsWith("export ", StringComparison.Ordinal) ? line["export ".Length..] : line);
            return $"const showFigures = (() => {{\n{string.Join('\n', lines)}\nreturn showFigures;\n}})();\n";
        }
    }

    private static string Program =>
        field ??= $"\n\"use strict\";\n(() => "
            + $"{{\n{Figures}{string.Concat(Programs.Select(name => ReportPage.Resource($"diagram/{name}")))}\n}})();\n";

    public static void Write(Stream file, Picture picture) => Write(file, picture.Title, DiagramData.Of(new Drawing(picture)));

    /// <summary>The page without data, for a frame: it takes them from the page around it.</summary>
    public static string Blank() => TextOf("Space-time diagram", []);

    /// <summary>The page in a frame of its own, which cannot reach the report around it.</summary>
    public static ReportPart Embedded(Picture picture)
    {
        // In single quotes, because the data is full of double ones.
        var page = TextOf(picture.Title, DiagramData.Of(new Drawing(picture)))
            .Replace("&", "&amp;", StringComparison.Ordinal).Replace("'", "&#39;", StringComparison.Ordinal);
        return new ReportPart($"<iframe title=\"Space-time diagram\" sandbox=\"allow-scripts\" srcdoc='{page}'></iframe>")
        {
            Scripts = [Program],
            Styles = [Style],
        };
    }

    private static string TextOf(string title, byte[] data)
    {
        using var page = new MemoryStream();
        Write(page, title, data);
        return Encoding.UTF8.GetString(page.ToArray());
    }

    private static void Write(Stream file, string title, byte[] data)
    {
        var body = new ReportPart(ReportPage.Resource("diagram/diagram.html")) { Scripts = [Program] };
        file.Write(Encoding.UTF8.GetBytes(
            $"{ReportPage.Head(title, Style, body)}{body.Html}<script type=\"application/json\" id=\"data\">"));
        file.Write(data);
        file.Write(Encoding.UTF8.GetBytes($"</script>\n<script>{Program}</script>\n</body>\n</html>\n"));
    }
}
