using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorLab.Seeded;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Logging.EventSource;

namespace ActorLab.Agent;

/// <summary>Adds a description's stand-ins to a generic host, and keeps the host from outliving its run.</summary>
internal static class GenericHostOverrides
{
    public static void Configure(IServiceCollection services, string? description)
    {
        // Nothing listens to this logger in a simulation, and its static event source would keep every host alive.
        var logger = typeof(EventSourceLoggerProvider).Assembly;
        foreach (var part in services.Where(one => !one.IsKeyedService && one.ImplementationType?.Assembly == logger).ToList())
        {
            services.Remove(part);
        }

        foreach (var replace in description is null ? [] : Descriptions.Load(description).Replacements)
        {
            ((Action<IServiceCollection>)replace)(services);
        }
    }

    /// <summary>A host that was killed has disposed nothing, and .NET keeps these in static lists.</summary>
    public static void ReleaseAfterRun(IServiceProvider services)
    {
        Type[] listed = [typeof(IMeterFactory), typeof(DiagnosticListener), typeof(ActivitySource)];
        foreach (var service in listed.Select(services.GetService).OfType<IDisposable>())
        {
            World.Current.Finished += service.Dispose;
        }
    }
}
