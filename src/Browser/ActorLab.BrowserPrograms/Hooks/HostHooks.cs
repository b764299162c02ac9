using ActorLab.Agent;
using ActorLab.Seeded;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.DependencyInjection.Extensions;
using Microsoft.Extensions.Logging;

namespace ActorLab.BrowserPrograms;

/// <summary>A generic host's console logger needs a thread, and its lifetime needs signals. The page takes the place of both.</summary>
internal static class HostHooks
{
    private const string Hosting = "Microsoft.Extensions.Hosting";
    private const string Logging = "Microsoft.Extensions.Logging";

    /// <summary>Every way to add the console logger leads here.</summary>
    [Hook($"{Logging}.ConsoleLoggerExtensions", "AddConsole(ILoggingBuilder)", $"{Logging}.Console")]
    public static ILoggingBuilder AddConsole(ILoggingBuilder logging)
    {
        logging.Services.TryAddEnumerable(ServiceDescriptor.Singleton<ILoggerProvider, OutputLoggers>());
        return logging;
    }

    /// <summary>In a browser, the defaults of a host lack the console logger.</summary>
    [Hook($"{Hosting}.HostingHostBuilderExtensions", "AddDefaultServices(HostBuilderContext,IServiceCollection)", Hosting, IsAfter = true)]
    public static void AddDefaults(object context, IServiceCollection services) => services.AddLogging(logging => AddConsole(logging));

    /// <summary>The command <c>node stop</c> stops the host instead, which <see cref="GenericHostObserver"/> has found.</summary>
    [Hook($"{Hosting}.Internal.ConsoleLifetime", "RegisterShutdownHandlers()", Hosting)]
    [Hook($"{Hosting}.Internal.ConsoleLifetime", "UnregisterShutdownHandlers()", Hosting)]
    public static void IgnoreSignals(object lifetime)
    {
    }

    /// <summary>Its alias makes the program's filters for the console apply.</summary>
    [ProviderAlias("Console")]
    private sealed class OutputLoggers : ILoggerProvider
    {
        public ILogger CreateLogger(string categoryName) => new OutputLogger(categoryName);

        public void Dispose()
        {
            // It holds nothing.
        }
    }

    private sealed class OutputLogger(string category) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter)
        {
            if (ProgramProcess.Current is { HasEnded: false } process && exception?.GetBaseException() is not CodeHalted)
            {
                var cause = exception?.GetBaseException() is { } thrown ? $" ({thrown.GetType().Name}: {thrown.Message})" : "";
                var text = formatter(state, exception);
                var level = logLevel switch { >= LogLevel.Error => "error", LogLevel.Warning => "warn", _ => "info" };
                process.Log.Add(process.Name, level, $"[{category[(category.LastIndexOf('.') + 1)..]}] {text}{cause}");
                if (category.Split('.')[0] is not ("Microsoft" or "System" or "Akka"))
                {
                    process.Log.AddPrinted(process.Name, PrintedAs.Log, text);
                }
            }
        }
    }
}
