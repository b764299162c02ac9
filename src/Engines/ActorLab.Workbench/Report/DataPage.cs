using System.Text;

namespace ActorLab.Workbench;

/// <summary>A page whose script draws the JSON in its element <c>#data</c>. That JSON must not contain <c>&lt;</c>.</summary>
public sealed class DataPage(string style, string script)
{
    public void Write(Stream file, string title, byte[] data)
    {
        var body = new ReportPart("<body>\n") { Scripts = [script] };
        file.Write(Encoding.UTF8.GetBytes(
            $"{ReportPage.Head(title, style, body)}{body.Html}<script type=\"application/json\" id=\"data\">"));
        file.Write(data);
        file.Write(Encoding.UTF8.GetBytes($"</script>\n<script>{script}</script>\n</body>\n</html>\n"));
    }

    public string TextOf(string title, byte[] data)
    {
        using var page = new MemoryStream();
        Write(page, title, data);
        return Encoding.UTF8.GetString(page.ToArray());
    }

    /// <summary>The page in a frame with this label, which cannot reach the report around it.</summary>
    public ReportPart Embedded(string label, string title, byte[] data)
    {
        // In single quotes, because the data is full of double ones.
        var page = TextOf(title, data).Replace("&", "&amp;", StringComparison.Ordinal).Replace("'", "&#39;", StringComparison.Ordinal);
        return new ReportPart($"<iframe title=\"{label}\" sandbox=\"allow-scripts\" srcdoc='{page}'></iframe>")
        {
            Scripts = [script],
            Styles = [style],
        };
    }
}
