using System.Text;
using ActorLab.Core;

namespace ActorLab.Lab;

/// <summary>A picture as a page that fills its window: alone in a file, or in a frame of a report.</summary>
internal static class DiagramHtml
{
    private static string Style => field ??= new WebBundler(ReportPage.Resource).Style("diagram/main.css");

    private static string Program => field ??= new WebBundler(ReportPage.Resource).Script("diagram/main.js");

    public static void Write(Stream file, Picture picture) => Write(file, picture.Title, DiagramData.Of(new Drawing(picture)));

    /// <summary>The page with an empty place for its data, which a browser fills to save a diagram.</summary>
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
        var body = new ReportPart("<body>\n") { Scripts = [Program] };
        file.Write(Encoding.UTF8.GetBytes(
            $"{ReportPage.Head(title, Style, body)}{body.Html}<script type=\"application/json\" id=\"data\">"));
        file.Write(data);
        file.Write(Encoding.UTF8.GetBytes($"</script>\n<script>{Program}</script>\n</body>\n</html>\n"));
    }
}
