using Microsoft.Extensions.Logging;
using Microsoft.Extensions.Logging.Abstractions;

namespace ActorLab.Testing;

/// <summary>Writes the log of an application's services to the test's output.</summary>
internal sealed class ServiceLog(ITestOutputHelper output) : ILoggerProvider
{
    /// <summary>Akka.Hosting may relay Akka's log under this name. The test's output has those lines already.</summary>
    private const string OfAkka = "Akka.Actor.ActorSystem";

    public ILogger CreateLogger(string categoryName) => categoryName == OfAkka ? NullLogger.Instance : new Category(output, categoryName);

    public void Dispose()
    {
    }

    private sealed class Category(ITestOutputHelper output, string name) : ILogger
    {
        public IDisposable? BeginScope<TState>(TState state)
            where TState : notnull => null;

        public bool IsEnabled(LogLevel logLevel) => true;

        public void Log<TState>(
            LogLevel logLevel, EventId eventId, TState state, Exception? exception, Func<TState, Exception?, string> formatter) =>
            output.WriteLine($"[{logLevel}][{name}] {formatter(state, exception)} {exception}".TrimEnd());
    }
}
