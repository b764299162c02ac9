using ActorLab.Core;

namespace ActorLab.Workbench;

/// <summary>A picture as a page that fills its window: alone in a file, or in a frame of a report.</summary>
public static class DiagramHtml
{
    private const string Label = "Space-time diagram";

    private static readonly WebBundler Bundler = new(ReportPage.Resource);
    private static readonly DataPage Page = new(Bundler.Style("diagram/main.css"), Bundler.Script("diagram/main.js"));

    public static void Write(Stream file, Picture picture) => Page.Write(file, picture.Title, DiagramData.Of(new Drawing(picture)));

    /// <summary>The page with an empty place for its data, which a browser fills to save a diagram.</summary>
    public static string Blank() => Page.TextOf(Label, []);

    public static ReportPart Embedded(Picture picture) => Page.Embedded(Label, picture.Title, DiagramData.Of(new Drawing(picture)));
}
