using System.Globalization;
using Serilog.Core;
using Serilog.Events;
using Serilog.Formatting.Display;

namespace ActorLab.Cluster;

/// <summary>Copies what the process logs into the node's <see cref="EventLog"/>.</summary>
internal sealed class EventLogSink : ILogEventSink
{
    private static readonly MessageTemplateTextFormatter Formatter = new("{Message:lj}", CultureInfo.InvariantCulture);

    /// <summary>Null until the node exists.</summary>
    public EventLog? Log { get; set; }

    public void Emit(LogEvent logEvent)
    {
        using var text = new StringWriter();
        Formatter.Format(logEvent, text);
        var level = logEvent.Level switch
        {
            < LogEventLevel.Information => "debug",
            LogEventLevel.Information => "info",
            LogEventLevel.Warning => "warn",
            _ => "error",
        };
        Log?.Write(level, logEvent.Exception is { } error ? $"{text} ({error.Message})" : $"{text}");
    }
}
