using System.Net;
using ActorLab.Seeded;

namespace ActorLab.BrowserPrograms;

/// <summary>Leads a web application's <see cref="HttpClient"/>s to <see cref="TabWeb"/>, and follows redirects for them.</summary>
internal static class WebHooks
{
    private const string Http = "System.Net.Http";
    private const int MaxRedirects = 50;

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
            var response = await web.Fetch(request, cancellationToken).ConfigureAwait(false);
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
}
