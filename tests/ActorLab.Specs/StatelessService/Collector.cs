using System.Collections.Concurrent;
using System.Net;
using Google.Protobuf;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Hosting;

namespace ActorLab.Specs.Processes;

/// <summary>Takes OTLP over HTTP on a free port of loopback. The field numbers are those of opentelemetry-proto.</summary>
internal sealed class Collector : IAsyncDisposable
{
    private readonly WebApplication _application;

    public Collector()
    {
        var builder = WebApplication.CreateEmptyBuilder(new WebApplicationOptions());
        builder.WebHost.UseKestrelCore().ConfigureKestrel(kestrel => kestrel.Listen(IPAddress.Loopback, 0));
        _application = builder.Build();
        _application.Run(async context =>
        {
            var request = await ByteString.FromStreamAsync(context.Request.Body);
            var records = Fields(request, 1).SelectMany(resource => Fields(resource, 2)).SelectMany(scope => Fields(scope, 2)).ToList();
            switch (context.Request.Path.Value)
            {
                case "/v1/traces":
                    records.ForEach(span => Spans.Enqueue((Field(span, 5).ToStringUtf8(), Field(span, 1), Field(span, 2), Field(span, 4))));
                    break;
                case "/v1/logs":
                    records.ForEach(log => Logs.Enqueue((Field(Field(log, 5), 1).ToStringUtf8(), Field(log, 10))));
                    foreach (var attribute in Fields(request, 1).SelectMany(resource => Fields(Field(resource, 1), 1)))
                    {
                        Resource[Field(attribute, 1).ToStringUtf8()] = Field(Field(attribute, 2), 1).ToStringUtf8();
                    }

                    break;
                default:
                    context.Response.StatusCode = 404;
                    break;
            }
        });
    }

    public ConcurrentQueue<(string Name, ByteString Trace, ByteString Id, ByteString Parent)> Spans { get; } = [];

    public ConcurrentQueue<(string Body, ByteString Span)> Logs { get; } = [];

    /// <summary>The attributes of whoever sent logs last.</summary>
    public ConcurrentDictionary<string, string> Resource { get; } = [];

    /// <returns>Its base URL.</returns>
    public async Task<string> Start()
    {
        await _application.StartAsync();
        return _application.Urls.Single();
    }

    public ValueTask DisposeAsync() => _application.DisposeAsync();

    private static ByteString Field(ByteString message, int number) => Fields(message, number).FirstOrDefault(ByteString.Empty);

    private static IEnumerable<ByteString> Fields(ByteString message, int number)
    {
        using var input = message.CreateCodedInput();
        while (input.ReadTag() is not 0 and var tag)
        {
            if (WireFormat.GetTagFieldNumber(tag) == number)
            {
                yield return input.ReadBytes();
            }
            else
            {
                input.SkipLastField();
            }
        }
    }
}
