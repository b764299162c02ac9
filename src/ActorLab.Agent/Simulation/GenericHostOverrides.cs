using System.Diagnostics;
using System.Diagnostics.Metrics;
using ActorLab.Seeded;
using Microsoft.AspNetCore.DataProtection;
using Microsoft.AspNetCore.DataProtection.KeyManagement;
using Microsoft.AspNetCore.Hosting.Server;
using Microsoft.AspNetCore.TestHost;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Hosting;
using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Console;
using Microsoft.Extensions.Logging.EventSource;

namespace ActorLab.Agent;

/// <summary>Replaces the parts of a generic host that use signals, threads or sockets.</summary>
internal static class GenericHostOverrides
{
    public static void Configure(IServiceCollection services, string? description)
    {
        services.RemoveAll<IHostLifetime>().AddSingleton<IHostLifetime, NoSignals>();

        // The event source is static, and would keep every host of every run alive.
        Type?[] unwanted = [typeof(ConsoleLoggerProvider), typeof(EventSourceLoggerProvider)];
        foreach (var provider in services.Where(one => !one.IsKeyedService && unwanted.Contains(one.ImplementationType)).ToList())
        {
            services.Remove(provider);
        }

        services.AddSingleton<ILoggerProvider, PlainLog>();
        if (services.Any(one => one.ServiceType == typeof(IServer)))
        {
            services.RemoveAll<IServer>().AddSingleton<IServer, TestServer>();
            SettingOverrides.Say("HTTP", "in memory");
        }

        // Its keys would be written to the user's home folder, with the dates of the simulation.
        if (services.Any(one => one.ServiceType == typeof(IKeyManager)))
        {
            services.PostConfigure<KeyManagementOptions>(options => options.XmlRepository = new KeysInMemory());
            services.AddDataProtection().UseEphemeralDataProtectionProvider();
            SettingOverrides.Say("data protection keys", "in memory");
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

    public static HttpMessageHandler HandlerOf(IServiceProvider? services) =>
        (services?.GetService<IServer>() as TestServer ?? throw new OperationRefusedException("This node has no web server."))
            .CreateHandler();

    private sealed class NoSignals : IHostLifetime
    {
        public Task WaitForStartAsync(CancellationToken cancellationToken) => Task.CompletedTask;

        public Task StopAsync(CancellationToken cancellationToken) => Task.CompletedTask;
    }

    private sealed class KeysInMemory : Microsoft.AspNetCore.DataProtection.Repositories.IXmlRepository
    {
        private readonly List<System.Xml.Linq.XElement> _keys = [];

        public IReadOnlyCollection<System.Xml.Linq.XElement> GetAllElements() => [.. _keys];

        public void StoreElement(System.Xml.Linq.XElement element, string friendlyName) => _keys.Add(element);
    }

    /// <summary>The console's logger without its thread. Akka's own lines reach the lab through the agent.</summary>
    [ProviderAlias("Console")]
    private sealed class PlainLog : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => categoryName.StartsWith("Akka.", StringComparison.Ordinal)
            ? Microsoft.Extensions.Logging.Abstractions.NullLogger.Instance
            : new Logger(categoryName);

        public void Dispose()
        {
        }

        private sealed class Logger(string category) : ILogger
        {
            public IDisposable? BeginScope<TState>(TState state)
                where TState : notnull => null;

            public bool IsEnabled(LogLevel logLevel) => logLevel != LogLevel.None;

            public void Log<TState>(
                LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
                World.Current.Process.Print?.Invoke($"{logLevel} {category}: {formatter(state, exception)} {exception?.Message}".TrimEnd());
        }
    }
}
