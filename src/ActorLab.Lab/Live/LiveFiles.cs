using System.Text.Json;
using ActorLab.Console;
using ActorLab.Workbench;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Lab;

/// <summary>The files of a page on the console's port, and its way in. They hold no data, so they need no token.</summary>
/// <param name="folder">Has the page's <c>main.js</c> and <c>main.css</c>.</param>
internal sealed class LiveFiles(string folder)
{
    private const int MaxCodeBytes = 256;

    private const string Nothing = "default-src 'none'; base-uri 'none'; form-action 'none'";

    /// <summary>With Trusted Types required and no policy to make any, the browser refuses to parse any string as markup.</summary>
    private const string Policy = $"{Nothing}; script-src 'self'; style-src 'self'; img-src 'self' data:; connect-src 'self'; "
        + "require-trusted-types-for 'script'; trusted-types 'none'";

    private static readonly WebBundler Bundler = new(Read);

    private readonly Lazy<Dictionary<string, string>> _files = new(() => new()
    {
        ["index.html"] = Bundler.Page("ActorLab", $"{PageAccess.Root}/", Policy),
        ["app.js"] = Bundler.WholeScript($"{folder}/main.js"),
        ["app.css"] = Bundler.Style($"{folder}/main.css"),
        ["icon.svg"] = Read("base/icon.svg"),
        ["diagram.html"] = DiagramHtml.Blank(),
    });

    public static LiveFiles OfLab { get; } = new("live");

    public static LiveFiles OfProject { get; } = new("project");

    public void Map(IEndpointRouteBuilder routes, PageAccess access)
    {
        routes.MapGet(PageAccess.Root + "/{file?}", Send);
        routes.MapPost(PageAccess.Root + "/session", context => Exchange(context, access));
    }

    private static async Task Exchange(HttpContext context, PageAccess access)
    {
        context.Features.GetRequiredFeature<IHttpMaxRequestBodySizeFeature>().MaxRequestBodySize = MaxCodeBytes;
        try
        {
            var code = await JsonSerializer.DeserializeAsync<string>(context.Request.Body, cancellationToken: context.RequestAborted)
                .ConfigureAwait(false);
            await (access.Exchange(code ?? "") is { } token
                ? context.Response.WriteAsJsonAsync(new { token })
                : LabSecurity.RefuseWith(context, StatusCodes.Status401Unauthorized, "This link was already used, or has expired."))
                .ConfigureAwait(false);
        }
        catch (Exception e) when (e is JsonException or BadHttpRequestException)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status400BadRequest, "That is not the code of a link.").ConfigureAwait(false);
        }
    }

    private async Task Send(HttpContext context)
    {
        var name = context.Request.RouteValues["file"] as string ?? "index.html";
        var text = _files.Value.GetValueOrDefault(name);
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
