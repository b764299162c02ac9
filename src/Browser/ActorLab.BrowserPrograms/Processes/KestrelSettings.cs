using System.Net;
using System.Reflection;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Server.Kestrel.Core;
using Microsoft.Extensions.Configuration;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Options;

namespace ActorLab.BrowserPrograms;

/// <summary>The ports and limits that a program gives Kestrel, which does not run in the tab.</summary>
internal sealed class KestrelSettings
{
    private readonly List<ListenOptions> _listeners = [];
    private KestrelServerLimits _limits = new();
    private bool _areInCode;

    /// <param name="services">Those of a host that is being built.</param>
    /// <param name="assemblies">Those of the process.</param>
    public static void AddTo(IServiceCollection services, Assembly[] assemblies)
    {
        var kestrel = typeof(KestrelServerOptions).Assembly.GetName().Name;
        var settings = new KestrelSettings
        {
            _areInCode = assemblies.Any(assembly => assembly.GetReferencedAssemblies().Any(name => name.Name == kestrel)),
        };
        services.AddSingleton(settings);
        services.Insert(0, ServiceDescriptor.Singleton<IConfigureOptions<KestrelServerOptions>>(
            new ConfigureOptions<KestrelServerOptions>(settings.Watch)));
    }

    /// <summary>Runs the program's <c>ConfigureKestrel</c>.</summary>
    /// <returns>The addresses from there and from the settings. If there are any, Kestrel ignores the program's URLs.</returns>
    public List<string> Read(IServiceProvider services)
    {
        try
        {
            if (_areInCode)
            {
                _limits = services.GetRequiredService<IOptions<KestrelServerOptions>>().Value.Limits;
            }
        }
        catch (Exception error) when (error.GetBaseException() is PlatformNotSupportedException or InvalidOperationException)
        {
            // UseHttps finds no certificate in a browser. Its port is noted by then, and no request is encrypted here.
        }

        var endpoints = services.GetRequiredService<IConfiguration>().GetSection("Kestrel:Endpoints").GetChildren();
        return
        [
            .. _listeners.Select(listener => listener.IPEndPoint).OfType<IPEndPoint>().Select(end => $"http://localhost:{end.Port}"),
            .. endpoints.Select(endpoint => endpoint["Url"]).OfType<string>(),
        ];
    }

    /// <returns>The status with which Kestrel would refuse the request before the program sees it; null if it would not.</returns>
    public HttpStatusCode? RefusalOf(HttpRequestMessage request)
    {
        if ($"{request.Method} {request.RequestUri!.PathAndQuery} HTTP/1.1\r\n".Length > _limits.MaxRequestLineSize)
        {
            return HttpStatusCode.RequestUriTooLong;
        }

        return $"{request.Headers}".Length > _limits.MaxRequestHeadersTotalSize || request.Headers.Count() > _limits.MaxRequestHeaderCount
            ? HttpStatusCode.RequestHeaderFieldsTooLarge
            : null;
    }

    /// <summary>Kestrel fails a body that is too large when the program reads it. A route may have changed the limit by then.</summary>
    public void WatchBody(HttpContext context)
    {
        var limit = new BodyLimit { MaxRequestBodySize = _limits.MaxRequestBodySize };
        context.Features.Set<IHttpMaxRequestBodySizeFeature>(limit);
        context.Response.OnStarting(() =>
        {
            if (context.Request.ContentLength > limit.MaxRequestBodySize)
            {
                CodeGuard.Stop($"{context.Request.Method} {context.Request.Path} has a body above Kestrel's limit of "
                    + $"{limit.MaxRequestBodySize:N0} bytes, and the tab has no Kestrel; lab play runs it as it is");
            }

            return Task.CompletedTask;
        });
    }

    private void Watch(KestrelServerOptions options)
    {
        _limits = options.Limits;
        options.ConfigureEndpointDefaults(_listeners.Add);
    }

    private sealed class BodyLimit : IHttpMaxRequestBodySizeFeature
    {
        public bool IsReadOnly => false;

        public long? MaxRequestBodySize { get; set; }
    }
}
