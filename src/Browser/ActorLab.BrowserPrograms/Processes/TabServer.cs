using System.Net;
using System.Reflection;
using ActorLab.Agent;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.Hosting.Server.Features;
using Microsoft.AspNetCore.Http.Features;
using Microsoft.AspNetCore.Mvc.ApplicationParts;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorLab.BrowserPrograms;

/// <summary>
/// The web server of one process. A browser has no sockets, so ASP.NET Core's own server for tests takes Kestrel's place, and all above it
/// is the program's. <c>TabWeb</c> brings it the requests of the reader and of the program's <see cref="HttpClient"/>s.
/// </summary>
internal sealed class TabServer
{
    private const string UsualAddress = "http://localhost:5000";

    private readonly HttpMessageInvoker _invoker;
    private readonly KestrelSettings _kestrel;
    private readonly ILogger _log;

    private TabServer(string node, IServiceProvider services)
    {
        var server = (TestServer)services.GetRequiredService<IServer>();
        _kestrel = services.GetRequiredService<KestrelSettings>();
        _invoker = new HttpMessageInvoker(server.CreateHandler(_kestrel.WatchBody));
        _log = services.GetRequiredService<ILoggerFactory>().CreateLogger("Microsoft.AspNetCore.Server");
        var urls = server.Features.GetRequiredFeature<IServerAddressesFeature>().Addresses.DefaultIfEmpty(UsualAddress);
        Addresses =
        [
            .. from text in _kestrel.Read(services) is [_, ..] own ? own : urls
               let address = Microsoft.AspNetCore.Http.BindingAddress.Parse(text)
               select new UriBuilder(address.Scheme, "localhost", address.Port).Uri,
        ];
        Forms = [.. HandRequests.RoutesOf(node, services)];
    }

    /// <summary>Where Kestrel would listen.</summary>
    public Uri[] Addresses { get; }

    public RequestForm[] Forms { get; }

    public bool HasStopped { get; private set; }

    /// <param name="collection">The services of a host that is being built. It may have no web server.</param>
    /// <param name="assemblies">Those of the process. MSBuild would list the ones with controllers.</param>
    public static void ReplaceKestrel(object collection, Assembly[] assemblies)
    {
        var services = (IServiceCollection)collection;
        if (services.Any(service => service.ServiceType == typeof(IServer)))
        {
            var features = new FeatureCollection();
            features.Set<IServerAddressesFeature>(new ServerAddressesFeature());
            services.AddSingleton<IServer>(provider => new TestServer(provider, features));
            KestrelSettings.AddTo(services, assemblies);
        }

        if (services.FirstOrDefault(service => service.ServiceType.Name == nameof(ApplicationPartManager)) is { } controllers)
        {
            AddParts(controllers.ImplementationInstance!, assemblies);
        }
    }

    /// <summary>Gives the agent its server once the host has started.</summary>
    public static void Follow(IServiceProvider services, TabAgent agent)
    {
        if (services.GetService<IServiceProviderIsService>()?.IsService(typeof(IServer)) == true)
        {
            var lifetime = services.GetRequiredService<IHostApplicationLifetime>();
            lifetime.ApplicationStarted.Register(() => agent.Server = new TabServer(agent.Config.Node, services));
            lifetime.ApplicationStopping.Register(() => agent.Server?.HasStopped = true);
        }
    }

    /// <summary>Answers with the whole body, and with 500 for an exception, as Kestrel does.</summary>
    /// <param name="request">As it has arrived.</param>
    /// <param name="aborted">Cancelled when the client has given up. Nobody reads the answer then.</param>
    public async Task<HttpResponseMessage> Answer(HttpRequestMessage request, CancellationToken aborted)
    {
        if (_kestrel.RefusalOf(request) is { } refusal)
        {
            return new HttpResponseMessage(refusal);
        }

        try
        {
            var response = await _invoker.SendAsync(request, aborted).ConfigureAwait(false);
            await response.Content.LoadIntoBufferAsync(aborted).ConfigureAwait(false);
            return response;
        }
        catch (Exception error) when (aborted.IsCancellationRequested && error is (OperationCanceledException or IOException))
        {
            return new HttpResponseMessage(HttpStatusCode.RequestTimeout);
        }
        catch (Exception error) when (error is not OutOfMemoryException)
        {
            _log.Log(LogLevel.Error, default, $"{request.Method} {request.RequestUri!.AbsolutePath} has thrown.", error, (text, _) => text);
            BrowserGaps.StopIfCauseOf(error, NodeProcess.Current.Name);
            return new HttpResponseMessage(HttpStatusCode.InternalServerError);
        }
    }

    /// <summary>A method of its own, so that a program without controllers does not load their library.</summary>
    private static void AddParts(object manager, Assembly[] assemblies)
    {
        var parts = ((ApplicationPartManager)manager).ApplicationParts;
        foreach (var assembly in assemblies.Except(parts.OfType<AssemblyPart>().Select(part => part.Assembly)).ToList())
        {
            parts.Add(new AssemblyPart(assembly));
        }
    }
}
