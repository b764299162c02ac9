using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Agent;

/// <summary>Follows a program's generic host, if it has one: for its services, its readiness, and its web server.</summary>
public sealed class GenericHostObserver : IObserver<DiagnosticListener>, IObserver<KeyValuePair<string, object?>>
{
    public static void Install() => DiagnosticListener.AllListeners.Subscribe(new GenericHostObserver());

    public void OnNext(DiagnosticListener value)
    {
        if (value.Name == "Microsoft.Extensions.Hosting")
        {
            value.Subscribe(this);
        }
    }

    public void OnNext(KeyValuePair<string, object?> value)
    {
        switch (NodeAgent.Find(), value)
        {
            case ({ } node, ("HostBuilding", IHostBuilder builder)):
                builder.ConfigureServices((_, services) => node.Configure(services));
                builder.ConfigureServices((_, services) => services.AddSingleton(new BackgroundServiceWatch(services)));
                break;
            case ({ } node, ("HostBuilt", IHost host)):
                var started = host.Services.GetRequiredService<IHostApplicationLifetime>().ApplicationStarted;
                node.OnHostBuilt(host.Services, () => started.IsCancellationRequested);
                host.Services.GetService<BackgroundServiceWatch>()?.Start(host.Services);
                break;
            default:
                break; // another event
        }
    }

    public void OnError(Exception error)
    {
    }

    public void OnCompleted()
    {
    }
}
