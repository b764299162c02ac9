using System.Net;
using System.Security.Cryptography;
using System.Text;
using System.Text.RegularExpressions;
using ActorLab.Checking;
using ActorLab.Console;
using static ActorLab.Workbench.ReportPart;

namespace ActorLab.Workbench;

/// <summary>The verdict at the top of a page.</summary>
/// <param name="Verdict">Its colour.</param>
/// <param name="Headline">A word or a few.</param>
/// <param name="Sentences">A paragraph each.</param>
public sealed record Banner(VerdictKind Verdict, string Headline, params IReadOnlyList<string> Sentences)
{
    public static Banner Of(HistoryVerdict verdict) =>
        new(verdict.Kind, verdict.Kind.ToWord(), verdict.Sentence);
}

/// <summary>
/// Every page that the lab writes: one file, light or dark as the reader prefers. Its policy lets it load nothing, and allows only the
/// scripts
/// and styles that its parts declare, by their hashes.
/// </summary>
public sealed partial record ReportPage(string Title, params IReadOnlyList<ReportPart> Parts)
{
    public Banner? Banner { get; init; }

    /// <summary>The command line that makes the page again.</summary>
    public string? Command { get; init; }

    /// <summary>Takes secrets out of every text but those of a diagram; null for a page that has nothing of the user's.</summary>
    public Secrets? Secrets { get; init; } = Secrets.OfProcess;

    private static string Style => field ??= new WebBundler(Resource).Style("report/report.css");

    /// <summary>All that comes before the body.</summary>
    /// <param name="title">As text.</param>
    /// <param name="style">The page's style sheet.</param>
    /// <param name="body">Only the scripts and styles that it declares are used.</param>
    public static string Head(string title, string style, ReportPart body) => $"""
        <!doctype html>
        <html lang="en">
        <meta charset="utf-8">
        <meta name="viewport" content="width=device-width, initial-scale=1">
        <meta name="color-scheme" content="light dark">
        <meta http-equiv="Content-Security-Policy" content="{PolicyOf(body.Scripts, [style, .. body.Styles])}">
        <title>{Escape(title)}</title>
        <style>{style}</style>

        """;

    /// <summary>A file of this assembly, with the line ends that a browser hashes.</summary>
    public static string Resource(string name)
    {
        using var part = typeof(ReportPage).Assembly.GetManifestResourceStream(name)
            ?? throw new InvalidOperationException($"This build of the lab lacks the part {name} of its page.");
        using var reader = new StreamReader(part);
        return reader.ReadToEnd().ReplaceLineEndings("\n");
    }

    public string ToHtml()
    {
        var body = Join(Parts);
        var banner = Banner is null ? "" : $"<div class=\"verdict {Banner.Verdict.ToStyle()}\"><b>{Escape(Banner.Headline)}</b>"
            + $"{string.Concat(Banner.Sentences.Select(sentence => Paragraph(sentence).Html))}</div>\n";
        var again = string.IsNullOrEmpty(Command) ? "" : $"<p class=\"again\">To repeat: <code>{Escape(Command)}</code></p>\n";
        var html = $"<h1>{Escape(Title)}</h1>\n{banner}{again}{body.Html}";
        html = Secrets is null ? html : TextOrFrame().Replace(html, Masked);
        return $"{Head(Secrets?.Mask(Title) ?? Title, Style, body)}{html}\n</html>\n";
    }

    /// <exception cref="CommandFailed">The file cannot be written.</exception>
    public void Save(string path) => WholeFile.Write(path, "The page", ToHtml());

    private string Masked(Match part) =>
        part.Value[0] == '<' ? part.Value : WebUtility.HtmlEncode(Secrets!.Mask(WebUtility.HtmlDecode(part.Value)));

    [GeneratedRegex(@"<(iframe|script|style)\b.*?</\1>|(?<=>)[^<]+", RegexOptions.Singleline)]
    private static partial Regex TextOrFrame();

    private static string PolicyOf(IEnumerable<string> scripts, IEnumerable<string> styles) =>
        $"default-src 'none'; script-src {HashesOf(scripts)}; style-src {HashesOf(styles)}; base-uri 'none'; form-action 'none'";

    private static string HashesOf(IEnumerable<string> texts) => string.Join(' ', texts.Distinct()
        .Select(text => $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(text)))}'").DefaultIfEmpty("'none'"));
}
