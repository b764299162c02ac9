using ActorLab.Workbench;

namespace ActorLab.Applications;

/// <summary>The files of <c>src/Browser/Web</c> that a report's stage and the live page share.</summary>
public static class WebFiles
{
    /// <param name="path">Such as <c>akka/stage.js</c>.</param>
    public static string Read(string path)
    {
        using var reader = typeof(WebFiles).Assembly.GetManifestResourceStream($"Web/{path}") is { } file ? new StreamReader(file) : null;
        return reader?.ReadToEnd() ?? ReportPage.Resource(path);
    }
}
