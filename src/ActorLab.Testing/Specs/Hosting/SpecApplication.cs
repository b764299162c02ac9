using ActorLab.Cluster;
using ActorLab.Core;
using Akka.Configuration;
using Akka.Hosting;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;

namespace ActorLab.Testing;

/// <summary>
/// One start of an application on a spec's node: a .NET host with the application's services, in which Akka.Hosting creates the actor
/// system. The spec has the last word on the builder, after the application's code, and uses it for addresses and stores.
/// </summary>
internal sealed class SpecApplication
{
    /// <summary>Akka.Hosting gives the process this exit code when a node has left or was downed.</summary>
    private const int EndedByCluster = -1;

    private readonly IHost _host;
    private readonly TaskCompletionSource _stopping = new(TaskCreationOptions.RunContinuationsAsynchronously);
    private volatile bool _hasCrashed;

    /// <summary>Builds the host. Its actor system is created on first use, and its actors and services by <see cref="Start"/>.</summary>
    /// <param name="options">Has the application's code.</param>
    /// <param name="node">The node.</param>
    /// <param name="hocon">Gives all settings of the node, from the application's.</param>
    /// <param name="journals">The node's way to the spec's stores.</param>
    /// <param name="output">Takes the log of the services.</param>
    public SpecApplication(SpecOptions options, NodeId node, Func<Config, Config> hocon, JournalAccess journals, ITestOutputHelper output)
    {
        // An empty host reads no appsettings.json, which would name real servers.
        var builder = Host.CreateEmptyApplicationBuilder(new HostApplicationBuilderSettings { ContentRootPath = AppContext.BaseDirectory });
        builder.Logging.AddProvider(new ServiceLog(output));
        builder.Services.AddSingleton(typeof(NodeId), node);
        options.ConfigureHost?.Invoke(builder, node);
        builder.Services.AddSingleton<IHostLifetime, NoSignals>();

        var own = AkkaBuilderIn(builder.Services);
        builder.Services.AddSingleton(services =>
        {
            var akka = (AkkaConfigurationBuilder)own(services);
            options.ConfigureAkka?.Invoke(akka, services);
            ApplicationSettings.Confine(akka);
            return akka.AddSetup(journals).AddHocon(hocon(akka.Configuration.GetOrElse(Config.Empty)), HoconAddMode.Prepend);
        });

        ServiceClasses = [.. ReflectedCode.ServicesIn(builder.Services)];
        _host = builder.Build();
        Lifetime.ApplicationStopping.Register(BeginToStop);
        Stopped = StopWhenAsked();
    }

    public IServiceProvider Services => _host.Services;

    public Type[] ServiceClasses { get; }

    /// <summary>Completes when the host has stopped, which it also does by itself after its actor system has ended.</summary>
    public Task Stopped { get; }

    private IHostApplicationLifetime Lifetime => Services.GetRequiredService<IHostApplicationLifetime>();

    /// <summary>Starts the actors and the hosted services.</summary>
    public Task Start() => Task.Run(() => _host.StartAsync());

    /// <summary>Stops the host as SIGTERM does.</summary>
    public Task Stop()
    {
        Lifetime.StopApplication();
        return Stopped;
    }

    /// <summary>Ends the actor system, and disposes of the services. That cancels a background service.</summary>
    /// <param name="endSystem">Ends the actor system.</param>
    /// <param name="mayStop">Picks the hosted services to stop first, because they close what a real crash closes.</param>
    public async Task Crash(Func<Task> endSystem, Func<Type, bool> mayStop)
    {
        var wasRunning = Lifetime.ApplicationStarted.IsCancellationRequested && !_stopping.Task.IsCompleted;
        _hasCrashed = true;
        await endSystem();
        if (wasRunning)
        {
            await StopServices([.. ServiceClasses.Where(type => type.IsAssignableTo(typeof(IHostedService))).Where(mayStop)]);
        }

        await ((IAsyncDisposable)_host).DisposeAsync();
    }

    /// <summary>Returns the factory that <c>AddAkka</c> has registered. Calls <c>AddAkka</c> if the application has not.</summary>
    private static Func<IServiceProvider, object> AkkaBuilderIn(IServiceCollection services)
    {
        if (!services.Any(IsAkkaBuilder))
        {
            // Akka starts before the application's hosted services, which may need its actors.
            services.AddAkka(NodeSystem.Name, _ => { });
            var akka = services.Last(service => service.ServiceType == typeof(IHostedService));
            services.Remove(akka);
            services.Insert(0, akka);
        }

        return services.Last(IsAkkaBuilder).ImplementationFactory!;

        static bool IsAkkaBuilder(ServiceDescriptor service) => service.ServiceType == typeof(AkkaConfigurationBuilder);
    }

    private async Task StopServices(Type[] classes)
    {
        if (classes.Length == 0)
        {
            return;
        }

        var stops = Services.GetServices<IHostedService>().Where(service => classes.Contains(service.GetType()))
            .Select(service => Task.Run(() => service.StopAsync(CancellationToken.None)));
        await Task.WhenAll(stops).WaitAsync(Patience.Usual).ConfigureAwait(ConfigureAwaitOptions.SuppressThrowing);
    }

    private void BeginToStop()
    {
        if (Environment.ExitCode == EndedByCluster)
        {
            Environment.ExitCode = 0; // The process is the test runner's.
        }

        _stopping.TrySetResult();
    }

    private async Task StopWhenAsked()
    {
        await _stopping.Task.ConfigureAwait(false);
        if (!_hasCrashed)
        {
            await _host.StopAsync().ConfigureAwait(false);
        }
    }

    /// <summary>The usual lifetime would take Ctrl+C away from the test runner.</summary>
    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }
}
