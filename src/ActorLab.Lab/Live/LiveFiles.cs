using ActorLab.Console;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Http;

namespace ActorLab.Lab;

/// <summary>The files of the live page. They hold no data, so they need no token.</summary>
internal static class LiveFiles
{
    private const string Nothing = "default-src 'none'; base-uri 'none'; form-action 'none'";

    /// <summary>With Trusted Types required and no policy to make any, the browser refuses to parse any string as markup.</summary>
    private const string Policy = $"{Nothing}; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
        + "require-trusted-types-for 'script'; trusted-types 'none'";

    private static readonly WebBundler Bundler = new(Read);

    private static readonly Lazy<Dictionary<string, string>> Files = new(() => new()
    {
        ["index.html"] = Bundler.Page("ActorLab", $"{PageAccess.Root}/", Policy),
        ["app.js"] = Bundler.WholeScript("live/main.js"),
        ["app.css"] = Bundler.Style("live/main.css"),
        ["icon.svg"] = Read("base/icon.svg"),
        ["diagram.html"] = DiagramHtml.Blank(),
    });

    public static async Task Send(HttpContext context)
    {
        var name = context.Request.RouteValues["file"] as string ?? "index.html";
        var text = Files.Value.GetValueOrDefault(name);
        if (text is null)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status404NotFound, "The live page has no such file.").ConfigureAwait(false);
            return;
        }

        var headers = context.Response.Headers;
        headers.ContentSecurityPolicy = $"{Policy}; frame-ancestors 'none'";
        headers.XContentTypeOptions = "nosniff";
        headers.CacheControl = "no-store";
        headers.ContentType = Path.GetExtension(name) switch
        {
            ".js" => "text/javascript",
            ".css" => "text/css",
            ".svg" => "image/svg+xml",
            _ => "text/html",
        } + "; charset=utf-8";
        await context.Response.WriteAsync(text, context.RequestAborted).ConfigureAwait(false);
    }

    /// <summary>The files that saved pages use too are in another assembly.</summary>
    private static string Read(string path)
    {
        using var reader = typeof(LiveFiles).Assembly.GetManifestResourceStream(path) is { } file ? new StreamReader(file) : null;
        return reader?.ReadToEnd() ?? Applications.WebFiles.Read(path);
    }
}
