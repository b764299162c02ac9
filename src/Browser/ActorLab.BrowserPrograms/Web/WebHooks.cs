using System.Net;
using System.Runtime.CompilerServices;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>Leads a web application's <see cref="HttpClient"/>s to <see cref="TabWeb"/>, with their cookies and redirects.</summary>
internal static class WebHooks
{
    private const string Http = "System.Net.Http";
    private const int MaxRedirects = 50;

    /// <summary>The <see cref="CookieContainer"/> of each handler that has got a cookie. A browser's handler has none.</summary>
    private static readonly ConditionalWeakTable<object, object> Cookies = [];

    /// <summary>Of the newest run; null unless that is of a web application.</summary>
    public static TabWeb? Web { get; set; }

    /// <summary>Its parameters are objects, so that other programs do not load their types.</summary>
    [Hook($"{Http}.HttpClientHandler", "SendAsync(HttpRequestMessage,CancellationToken)", Http)]
    public static object Send(object handler, object request, CancellationToken cancellationToken) =>
        SendAndFollow((HttpClientHandler)handler, (HttpRequestMessage)request, cancellationToken);

    private static async Task<HttpResponseMessage> SendAndFollow(
        HttpClientHandler handler, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var web = Web ?? throw TabWeb.Unreachable(request.RequestUri!);
        for (var redirects = 0; ; redirects++)
        {
            var response = await FetchWithCookies(web, handler, request, cancellationToken).ConfigureAwait(false);
            if ((int)response.StatusCode / 100 != 3 || response.Headers.Location is not { } next || !handler.AllowAutoRedirect
                || redirects == MaxRedirects)
            {
                return response;
            }

            request.RequestUri = new Uri(request.RequestUri!, next);
            if (response.StatusCode is not (HttpStatusCode.TemporaryRedirect or HttpStatusCode.PermanentRedirect))
            {
                request.Method = HttpMethod.Get;
                request.Content = null;
            }
        }
    }

    private static async Task<HttpResponseMessage> FetchWithCookies(
        TabWeb web, object handler, HttpRequestMessage request, CancellationToken cancellationToken)
    {
        var address = request.RequestUri!;
        if (Cookies.TryGetValue(handler, out var kept) && ((CookieContainer)kept).GetCookieHeader(address) is [_, ..] cookies)
        {
            request.Headers.Remove("Cookie");
            request.Headers.Add("Cookie", cookies);
        }

        var response = await web.Fetch(request, cancellationToken).ConfigureAwait(false);
        if (response.Headers.TryGetValues("Set-Cookie", out var received))
        {
            ((CookieContainer)Cookies.GetOrAdd(handler, _ => new CookieContainer())).SetCookies(address, string.Join(',', received));
        }

        return response;
    }
}
