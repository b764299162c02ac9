using System.Security.Cryptography;
using System.Text;
using ActorLab.Console;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Lab;

/// <summary>The files of the live page. They hold no data, so they need no token.</summary>
internal static class LiveFiles
{
    private const string Nothing = "default-src 'none'; base-uri 'none'; form-action 'none'";

    /// <summary>With Trusted Types required and no policy to make any, the browser refuses to parse any string as markup.</summary>
    private const string Policy = $"{Nothing}; script-src 'self'; style-src 'self'; img-src 'self'; connect-src 'self'; frame-src 'self'; "
        + "frame-ancestors 'none'; require-trusted-types-for 'script'; trusted-types 'none'";

    public static async Task Send(HttpContext context)
    {
        var name = context.Request.RouteValues["file"] as string ?? "index.html";
        var (text, policy) = name switch
        {
            "diagram.html" => Diagram(),
            "colours.css" => (ReportPage.Colours, Policy),
            _ => (Read(name), Policy),
        };
        if (text is null)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status404NotFound, "The live page has no such file.").ConfigureAwait(false);
            return;
        }

        var headers = context.Response.Headers;
        (headers.ContentSecurityPolicy, headers.XContentTypeOptions, headers.CacheControl) = (policy, "nosniff", "no-store");
        headers.ContentType = Path.GetExtension(name) switch
        {
            ".js" => "text/javascript",
            ".css" => "text/css",
            ".svg" => "image/svg+xml",
            _ => "text/html",
        } + "; charset=utf-8";
        await context.Response.WriteAsync(text, context.RequestAborted).ConfigureAwait(false);
    }

    private static string? Read(string name)
    {
        using var reader = typeof(LiveFiles).Assembly.GetManifestResourceStream($"live/{name}") is { } file ? new StreamReader(file) : null;
        return reader?.ReadToEnd();
    }

    /// <summary>The diagram's own page, whose one script and one style sheet are allowed by their hashes.</summary>
    private static (string?, string) Diagram()
    {
        var html = DiagramHtml.Framed().ReplaceLineEndings("\n");
        return (html, $"{Nothing}; script-src {HashOf("script")}; style-src {HashOf("style")}; frame-ancestors 'self'");

        string HashOf(string tag) =>
            $"'sha256-{Convert.ToBase64String(SHA256.HashData(Encoding.UTF8.GetBytes(html.Split($"<{tag}>")[1].Split($"</{tag}>")[0])))}'";
    }
}
