using System.Net;
using System.Net.Sockets;
using System.Text.Json;
using System.Text.Json.Nodes;
using ActorLab.Cluster;
using ActorLab.Console;
using ActorLab.Core;
using Microsoft.AspNetCore.Builder;
using Microsoft.AspNetCore.Http;
using Microsoft.AspNetCore.Routing;

namespace ActorLab.Controller;

/// <summary>A call got no usable answer, so it is unknown whether it took effect.</summary>
public sealed class MachineSilent(Exception cause) : Exception(cause.Message, cause);

/// <summary>Calls between machines: JSON of fixed types both ways. A refusal is thrown again on the caller's side.</summary>
public static class JsonCalls
{
    public const int MaxReplyBytes = 64 << 20;

    public static readonly JsonSerializerOptions Options = new(NodeJson.Options)
    {
        RespectNullableAnnotations = true,
        RespectRequiredConstructorParameters = true,
    };

    public static void MapCall<TIn, TOut>(this IEndpointRouteBuilder routes, string path, Func<TIn, HttpContext, Task<TOut>> answer) =>
        routes.MapPost(path, async context =>
        {
            try
            {
                var request = await JsonSerializer.DeserializeAsync<TIn>(context.Request.Body, Options, context.RequestAborted).ConfigureAwait(false)
                    ?? throw new JsonException("The request is empty.");
                await context.Response.WriteAsJsonAsync(await answer(request, context).ConfigureAwait(false), Options).ConfigureAwait(false);
            }
            catch (Exception e) when (e is BadInput or JsonException or CommandFailed)
            {
                var status = e is CommandFailed ? HttpStatusCode.Conflict : HttpStatusCode.BadRequest;
                await LabSecurity.RefuseWith(context, (int)status, e.Message).ConfigureAwait(false);
            }
        });

    /// <exception cref="MachineSilent">No usable answer came within the limit.</exception>
    /// <exception cref="BadInput">The other side refused the request.</exception>
    /// <exception cref="CommandFailed">The other side could not do it.</exception>
    public static async Task<T> Call<T>(this HttpClient http, string path, object request, TimeSpan limit, CancellationToken stopped)
    {
        using var limited = CancellationTokenSource.CreateLinkedTokenSource(stopped);
        limited.CancelAfter(limit);
        try
        {
            using var response = await http.PostAsJsonAsync(path, request, Options, limited.Token).ConfigureAwait(false);
            if (response.StatusCode is HttpStatusCode.BadRequest or HttpStatusCode.Conflict)
            {
                var body = await response.Content.ReadFromJsonAsync<JsonNode>(limited.Token).ConfigureAwait(false);
                var sentence = SafeText.Shorten(NodeClient.SentenceOf(body) ?? "The request was refused.", 1_000);
                throw response.StatusCode == HttpStatusCode.BadRequest ? new BadInput(sentence) : new CommandFailed(sentence);
            }

            return await response.EnsureSuccessStatusCode().Content.ReadFromJsonAsync<T>(Options, limited.Token).ConfigureAwait(false)
                ?? throw new JsonException("The answer is empty.");
        }
        catch (Exception e) when (e is HttpRequestException or IOException or SocketException or JsonException
            or OperationCanceledException or ObjectDisposedException)
        {
            stopped.ThrowIfCancellationRequested();
            throw new MachineSilent(e);
        }
    }
}
