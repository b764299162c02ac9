using System.Buffers;
using System.Security.Cryptography;
using System.Text.Json;
using ActorLab.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;
using Microsoft.Extensions.DependencyInjection;
using Microsoft.Extensions.Hosting;

namespace ActorLab.Console;

/// <summary>What a client needs to know before it can parse a line: served by <c>GET /pbm/definitions</c>.</summary>
public sealed record Definitions(IReadOnlyList<Palette> Palettes);

/// <summary>What tab completion offers: served by <c>GET /pbm/completions?kind=node</c>.</summary>
public sealed record Completions(IReadOnlyList<string> Values);

/// <summary>The console over HTTP. Put <see cref="LabSecurity.UseLabSecurity"/> before it.</summary>
public static class ConsoleEndpoint
{
    /// <summary>Commands that may run at one time.</summary>
    public const int MaxRunning = 32;

    private const int MaxUnflushedBytes = 32 * 1024;

    private static readonly TimeSpan ReadLimit = TimeSpan.FromSeconds(20);

    /// <summary>
    /// Maps <c>GET /pbm/definitions</c>, <c>GET /pbm/completions</c>, <c>GET /pbm/in-use</c> and <c>POST /pbm/execute</c>, whose answer
    /// is a stream of output events, one JSON object a line, the last of which is <c>{"exit": code}</c>.
    /// </summary>
    public static IEndpointRouteBuilder MapConsole(this IEndpointRouteBuilder routes, ConsoleHost host) => routes.MapConsole(() => host);

    /// <summary>The same for a console whose commands change.</summary>
    public static IEndpointRouteBuilder MapConsole(this IEndpointRouteBuilder routes, Func<ConsoleHost> current)
    {
        var running = new SemaphoreSlim(MaxRunning);
        var closing = routes.ServiceProvider.GetService<IHostApplicationLifetime>()?.ApplicationStopping ?? default;
        var pbm = routes.MapGroup("/pbm");
        pbm.MapGet("/definitions", (HttpContext context) =>
        {
            var host = current();
            var wanted = host.Palettes.Palettes.Where(palette => palette.Name == context.Request.Query["palette"]).ToList();
            var definitions = JsonSerializer.SerializeToUtf8Bytes(
                new Definitions(wanted is [] ? host.Palettes.Palettes : wanted), OutputJson.Options);
            var version = $"\"{Convert.ToHexStringLower(SHA256.HashData(definitions))[..16]}\"";
            context.Response.Headers.ETag = version;
            return context.Request.Headers.IfNoneMatch == version
                ? Results.StatusCode(StatusCodes.Status304NotModified)
                : Results.Bytes(definitions, "application/json; charset=utf-8");
        });
        pbm.MapGet("/completions", (string? kind) => kind == "node"
            ? Results.Json(new Completions(current().Nodes), OutputJson.Options)
            : Results.Json(new { error = "There are completions of one kind: node." }, statusCode: StatusCodes.Status400BadRequest));
        pbm.MapGet("/in-use", () => Results.Json(
            new Completions([.. current().InUse?.Invoke() ?? current().Palettes.Palettes.Select(palette => palette.Name)]),
            OutputJson.Options));
        pbm.MapPost("/execute", (HttpContext context) => Execute(context, current(), running, closing));
        return routes;
    }

    private static async Task Execute(HttpContext context, ConsoleHost host, SemaphoreSlim running, CancellationToken closing)
    {
        if (!await running.WaitAsync(0).ConfigureAwait(false))
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status429TooManyRequests,
                $"{MaxRunning} commands are already running: wait for one to finish.").ConfigureAwait(false);
            return;
        }
        try
        {
            if (await ReadCall(context).ConfigureAwait(false) is not { } call)
            {
                return;
            }

            context.Response.ContentType = "application/x-ndjson";
            context.Response.Headers.CacheControl = "no-store";
            await context.Response.StartAsync(context.RequestAborted).ConfigureAwait(false);
            await host.Execute(
                call,
                (output, stopped) => Send(context.Response, output, stopped),
                context.RequestAborted,
                closing,
                context.Response.Body.FlushAsync).ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (context.RequestAborted.IsCancellationRequested)
        {
            // The client went away; the handler was told, and nobody is left to answer.
        }
        finally
        {
            running.Release();
        }
    }

    private static async Task<Call?> ReadCall(HttpContext context)
    {
        using var limit = CancellationTokenSource.CreateLinkedTokenSource(context.RequestAborted);
        limit.CancelAfter(ReadLimit);
        try
        {
            using var body = await JsonDocument.ParseAsync(context.Request.Body, default, limit.Token).ConfigureAwait(false);
            return ToCall(body.RootElement);
        }
        catch (Exception e) when (e is JsonException or InvalidOperationException)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status400BadRequest,
                "The body must be {\"palette\": \"...\", \"command\": \"...\", \"arguments\": {\"name\": \"value\" or [\"values\"]}}.").ConfigureAwait(false);
        }
        catch (OperationCanceledException) when (!context.RequestAborted.IsCancellationRequested)
        {
            await LabSecurity.RefuseWith(context, StatusCodes.Status408RequestTimeout,
                $"The body did not arrive within {Durations.Format(ReadLimit)}.").ConfigureAwait(false);
        }
        return null;
    }

    private static Call ToCall(JsonElement body)
    {
        var arguments = new Dictionary<string, IReadOnlyList<string>>(StringComparer.Ordinal);
        if (body.TryGetProperty("arguments", out var given))
        {
            foreach (var argument in given.EnumerateObject())
            {
                arguments[argument.Name] = argument.Value.ValueKind == JsonValueKind.Array
                    ? [.. argument.Value.EnumerateArray().Select(ToText)]
                    : [ToText(argument.Value)];
            }
        }
        return new Call(Name(body, "palette"), Name(body, "command"), arguments);
    }

    private static string Name(JsonElement body, string property) =>
        body.TryGetProperty(property, out var name) && name.GetString() is { } text ? text : throw new JsonException($"No {property}.");

    private static string ToText(JsonElement value) => value.ValueKind switch
    {
        JsonValueKind.String => value.GetString()!,
        JsonValueKind.Number or JsonValueKind.True or JsonValueKind.False => value.GetRawText(),
        _ => throw new JsonException("An argument must be a string, a number or a boolean."),
    };

    private static async ValueTask Send(HttpResponse response, Output output, CancellationToken stopped)
    {
        var line = JsonSerializer.SerializeToUtf8Bytes(OutputJson.Write(output), OutputJson.Options);
        if (line.Length > OutputJson.MaxEventBytes)
        {
            var refusal = new Output.Error($"An output event of {line.Length} bytes was left out: it is larger than {OutputJson.MaxEventBytes}.");
            line = JsonSerializer.SerializeToUtf8Bytes(OutputJson.Write(refusal), OutputJson.Options);
        }

        response.BodyWriter.Write(line);
        response.BodyWriter.Write("\n"u8);
        if (response.BodyWriter.UnflushedBytes > MaxUnflushedBytes)
        {
            await response.BodyWriter.FlushAsync(stopped).ConfigureAwait(false);
        }
    }
}
