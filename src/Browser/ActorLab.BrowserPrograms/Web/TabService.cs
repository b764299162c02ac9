using System.Net;
using ActorLab.Agent;
using ActorLab.Core;
using Microsoft.AspNetCore.Http;

namespace ActorLab.BrowserPrograms;

/// <summary>One service of a description. As on the simulated machine, it does its work at once, also while it answers late.</summary>
/// <param name="handler">Of an instance of the description that serves the whole run.</param>
/// <param name="cluster">Has the service's faults.</param>
internal sealed class TabService(ServiceHandler handler, LiveCluster cluster)
{
    public List<ServiceRequest> Received { get; } = [];

    private FaultAction.Service Health => cluster.HealthOf(handler.Host);

    public bool Accepts(Uri address) => !Health.IsDown && Array.Exists(handler.Listeners, listener => listener.Port == address.Port);

    /// <param name="client">The node that asks.</param>
    /// <param name="message">Its request.</param>
    /// <returns>Null if the answer is lost.</returns>
    public async Task<HttpResponseMessage?> Answer(string client, HttpRequestMessage message)
    {
        var request = new ServiceRequest
        {
            From = client,
            Method = message.Method.Method,
            Path = message.RequestUri!.PathAndQuery,
            Headers = message.Headers.Concat(message.Content?.Headers.AsEnumerable() ?? [])
                .ToDictionary(header => header.Key.ToLowerInvariant(), header => string.Join(", ", header.Value)),
            Body = message.Content is null ? "" : await message.Content.ReadAsStringAsync().ConfigureAwait(false),
        };
        Received.Add(request);
        object? answer;
        try
        {
            answer = await ServiceAnswers.Of(handler, request).ConfigureAwait(false);
        }
        catch (Exception error) when (error is not (OutOfMemoryException or CodeHalted))
        {
            cluster.Log!.Add(client, "error", $"The handler of {handler.Host} threw {error.GetType().Name}: {error.Message}");
            answer = HttpStatusCode.InternalServerError;
        }

        if (Health.LosesAnswers)
        {
            return null;
        }

        await Task.Delay(Health.Delay).ConfigureAwait(false);
        return await ResponseOf(answer).ConfigureAwait(false);
    }

    private static async Task<HttpResponseMessage> ResponseOf(object? answer)
    {
        using var body = new MemoryStream();
        var context = new DefaultHttpContext { Response = { Body = body } };
        await ServiceAnswers.Write(context.Response, answer).ConfigureAwait(false);
        var response = new HttpResponseMessage((HttpStatusCode)context.Response.StatusCode)
        {
            Content = new ByteArrayContent(body.ToArray()),
        };
        foreach (var (name, values) in context.Response.Headers)
        {
            if (!response.Headers.TryAddWithoutValidation(name, values.ToArray()))
            {
                response.Content.Headers.TryAddWithoutValidation(name, values.ToArray());
            }
        }

        return response;
    }
}
