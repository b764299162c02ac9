using System.Diagnostics;
using ActorLab.Cluster;
using Microsoft.Extensions.Logging;
using OpenTelemetry;
using OpenTelemetry.Exporter;
using OpenTelemetry.Logs;
using OpenTelemetry.Resources;
using OpenTelemetry.Trace;

namespace ActorLab.Controller;

/// <summary>OpenTelemetry's exporters for one node, which collectors see as an instance of the service <c>actorlab</c>. Not thread-safe.</summary>
internal sealed class OtlpNode : IDisposable
{
    private const int MaxQueued = 2 * CentralLog.MaxLinesPerNode;
    private const int DelayMillis = 1_000;
    private const string RequestAttribute = "actorlab.request";

    private readonly Backdating _backdating = new();
    private readonly ActivitySource _source;
    private readonly TracerProvider _traces;
    private readonly ILoggerFactory _logs;

    public OtlpNode(string labId, string node, Uri endpoint, HttpMessageHandler handler)
    {
        var resource = ResourceBuilder.CreateDefault().AddService("actorlab", serviceNamespace: labId, serviceInstanceId: node);
        _source = new ActivitySource($"ActorLab.{node}");
        _traces = Sdk.CreateTracerProviderBuilder().SetResourceBuilder(resource).AddSource(_source.Name).SetSampler(new AlwaysOnSampler())
            .AddProcessor(new BatchActivityExportProcessor(new OtlpTraceExporter(OptionsFor("v1/traces")), MaxQueued, DelayMillis)).Build();
        _logs = LoggerFactory.Create(logging => logging.SetMinimumLevel(LogLevel.Debug).AddOpenTelemetry(options => options
            .SetResourceBuilder(resource).AddProcessor(_backdating)
            .AddProcessor(new BatchLogRecordExportProcessor(new OtlpLogExporter(OptionsFor("v1/logs")), MaxQueued, DelayMillis))));

        OtlpExporterOptions OptionsFor(string path) => new()
        {
            Protocol = OtlpExportProtocol.HttpProtobuf,
            Endpoint = new Uri(endpoint, path),
            HttpClientFactory = () => new HttpClient(handler, disposeHandler: false) { Timeout = TimeSpan.FromSeconds(10) },
        };
    }

    /// <summary>Exports a span that begins with a line.</summary>
    public ActivityContext Span(LogLine first, long end, ActivityContext parent)
    {
        using var span = _source.StartActivity(first.Source, ActivityKind.Server, parent, [new(RequestAttribute, first.Request)], startTime: TimeOf(first.At));
        return span?.SetEndTime(TimeOf(end)).Context ?? default;
    }

    public void Log(LogLine line, ActivityContext span)
    {
        var level = line.Level switch { "debug" => LogLevel.Debug, "warn" => LogLevel.Warning, "error" => LogLevel.Error, _ => LogLevel.Information };
        KeyValuePair<string, object?>[] attributes = line.Request is null ? [] : [new(RequestAttribute, line.Request)];
        _backdating.Next = (TimeOf(line.At), span);
        _logs.CreateLogger(line.Source).Log(level, default, attributes, null, (_, _) => line.Text);
    }

    public void Dispose()
    {
        _traces.Dispose();
        _logs.Dispose();
        _source.Dispose();
    }

    private static DateTime TimeOf(long micros) => DateTime.UnixEpoch.AddTicks(micros * TimeSpan.TicksPerMicrosecond);

    /// <summary>A logger would stamp each record with the present time and span, not with those of the line.</summary>
    private sealed class Backdating : BaseProcessor<LogRecord>
    {
        public (DateTime At, ActivityContext Span) Next { get; set; }

        public override void OnEnd(LogRecord data) =>
            (data.Timestamp, data.TraceId, data.SpanId, data.TraceFlags) = (Next.At, Next.Span.TraceId, Next.Span.SpanId, Next.Span.TraceFlags);
    }
}
