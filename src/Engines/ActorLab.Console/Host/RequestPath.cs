using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;

namespace ActorLab.Console;

/// <summary>
/// The path of a request as it was sent. What the server makes of it, without <c>.</c> and <c>..</c> and decoded but for <c>%2F</c>, can be
/// the same for two keys.
/// </summary>
public static class RequestPath
{
    /// <summary>Its parts, percent-encoded. The first is empty, for a path begins with a slash.</summary>
    public static string[] Segments(HttpContext context)
    {
        var target = context.Features.Get<IHttpRequestFeature>()!.RawTarget;
        if (target.IndexOf("://", StringComparison.Ordinal) is > 0 and var scheme && !target.StartsWith('/'))
        {
            // "http://host/path", which must be taken too (RFC 9112, section 3.2.2)
            var path = target.IndexOf('/', scheme + 3);
            target = path < 0 ? "/" : target[path..];
        }

        return target.Split('?')[0].Split('/');
    }

    /// <summary>Whether the server took something out of it, and so may take it for another path.</summary>
    public static bool HasDots(HttpContext context) =>
        Segments(context).Any(segment => segment.Length <= 6 && segment.Replace("%2e", ".", StringComparison.OrdinalIgnoreCase) is "." or "..");
}
