using System.Diagnostics;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Options;

namespace ActorLab.Agent;

/// <summary>Reports the exception with which a background service stops its host. The host only logs it, and exits with code 0.</summary>
internal sealed class BackgroundServiceWatch(IServiceCollection registrations)
{
    public void Start(IServiceProvider services)
    {
        // Asking for a service that is not a singleton would construct a second one.
        if (registrations.All(service => service.ServiceType != typeof(IHostedService) || service.Lifetime == ServiceLifetime.Singleton))
        {
            var stopping = services.GetRequiredService<IHostApplicationLifetime>().ApplicationStopping;
            stopping.Register(() => Report(services, stopping));
        }
    }

    private static void Report(IServiceProvider services, CancellationToken stopping)
    {
        foreach (var service in FailedServices(services))
        {
            try
            {
                service.ExecuteTask!.GetAwaiter().GetResult(); // a canceled task gives its exception in no other way
            }
            catch (OperationCanceledException e) when (e.CancellationToken == stopping)
            {
                // This follows from the stop.
            }
            catch (Exception e) when (e is not OutOfMemoryException)
            {
                var name = service.GetType().Name;
                var cause = e is OperationCanceledException ? e : e.GetBaseException();
                var clause = $"threw {cause.GetType().Name} in the background service {name}{LineOf(e)}: {cause.Message.TrimEnd('.')}";
                AgentEvent.Tell(AgentEventKind.ServiceFailed, name, clause);
                return;
            }
        }
    }

    private static IEnumerable<BackgroundService> FailedServices(IServiceProvider services)
    {
        try
        {
            var behavior = services.GetRequiredService<IOptions<HostOptions>>().Value.BackgroundServiceExceptionBehavior;
            return behavior == BackgroundServiceExceptionBehavior.Ignore
                ? []
                : services.GetServices<IHostedService>().OfType<BackgroundService>()
                    .Where(service => service.ExecuteTask is { IsCompleted: true, IsCompletedSuccessfully: false });
        }
        catch (Exception e) when (e is not OutOfMemoryException)
        {
            return []; // the host is disposed, or could not construct its services
        }
    }

    /// <summary>Packages may have symbols too, but their sources are not on this machine.</summary>
    private static string LineOf(Exception thrown)
    {
        var frames = new StackTrace(thrown, fNeedFileInfo: true).GetFrames()
            .Where(frame => frame.GetMethod()?.DeclaringType != typeof(BackgroundServiceWatch));
        return frames.FirstOrDefault(frame => File.Exists(frame.GetFileName())) is { } own
            ? $" ({Path.GetFileName(own.GetFileName())}, line {own.GetFileLineNumber()})"
            : "";
    }
}
